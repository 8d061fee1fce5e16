//! Strings for opening, editing, saving and exporting files, each with its key, English and
//! Chinese.

texts! {
    // The editor and files.
    EditorTitle: "Scenario as text", "场景文本";
    InManual: "Manual: ", "用户手册：";
    AllFields: "scenario fields", "场景字段";
    EditorDiscard: "Discard changes", "放弃修改";
    EditorIncludeInputs: "Rewrite with my actions", "连同我的操作重新生成";
    EditorHint: "The run goes on until you apply. Applying starts it again from the beginning.", "应用之前，当前运行不受影响；应用后从头开始运行。";
    EditorDraftNotSaved: "The browser cannot keep this text: apply it or copy it before you close the editor.", "浏览器无法保存这段文本，关闭编辑器前请先应用或复制。";
    Apply: "Apply", "应用";
    Cancel: "Cancel", "取消";
    Valid: "Valid.", "有效。";
    NoEffect: "Without effect", "未生效的设置";
    AtLineColumn: "line {0}, column {1}", "第 {0} 行，第 {1} 列";
    FileFailed: "{0} was not opened.", "未能打开 {0}。";
    LinkFailed: "The link could not be opened; the page shows its default scenario.", "无法打开该链接，显示的是默认场景。";
    LinkFailedHere: "That link could not be opened; what you see is untouched.", "无法打开该链接，当前内容保持不变。";
    LinkRunDiffers: "This version of Switchyard runs the shared scenario differently.", "当前版本的 Switchyard 运行此分享时，结果与分享时不同。";
    RefusedAction: "That was not possible: {0}", "无法执行：{0}";
    LinkDivergesAt: "Up to {0} it is the run that was shared, {1} events long; after that events differ. The link was made by version {2}.", "到 {0} 为止（共 {1} 个事件）与分享的运行相同，此后事件有所不同。链接由版本 {2} 生成。";
    LinkTooLong: "Nothing was copied: this run makes a link of {0} characters, and the limit is {1}.", "未复制：此运行的链接长达 {0} 个字符，上限为 {1}。";

    // The columns of an imported table of tasks.
    ColumnsTitle: "Choose columns", "指定各列";
    ColumnsIntro: "Choose the column that holds each value. Only the length is required.", "请指明表格中各列的含义，只有运行时间是必选项。";
    ColumnsHint: "Numbers without a unit are seconds.", "不带单位的数字按秒计。";
    ColumnsNone: "not in the table", "表中没有";
    ColumnsSample: "{0} (first row: {1})", "{0}（首行：{1}）";
    ColumnsLength: "Length (burst time)", "运行时间";
    ColumnsName: "Name", "名称";
    ColumnsPeriod: "Period", "周期";
    ColumnsEstimate: "Estimated length", "预计运行时间";
    ColumnsCpu: "Processors", "处理器数";
    ColumnsMemory: "Memory", "内存";
    ColumnsClass: "Class", "类别";
    ColumnsWeight: "Weight", "权重";

    // Saved runs.
    SavedRuns: "Saved runs", "已保存的运行";
    SaveAction: "Save this run", "保存此运行";
    SavedAction: "Saved runs: open, name, export", "已保存的运行：打开、命名、导出";
    SavedIntro: "A saved run holds its scenario, every branch with its actions, this moment, and the panels that are open. It stays in this browser only: export what you must not lose.", "保存的运行包含场景、各分支及其操作、当前时刻和打开的面板。它只保存在此浏览器中，重要的请导出。";
    SavedNone: "Nothing is saved yet. Ctrl S on the page saves the run as it is at that moment.", "尚未保存任何运行。在页面上按 Ctrl S 即可保存当时的运行。";
    SaveName: "Name", "名称";
    SaveNow: "Save this moment", "保存当前时刻";
    SavedAs: "Saved: {0}", "已保存：{0}";
    SavedRenamed: "Renamed: {0}", "已重命名：{0}";
    SavedDeleted: "Deleted: {0}", "已删除：{0}";
    SavedRestored: "Restored: {0}", "已恢复：{0}";
    SavedAt: "at {0}", "位于 {0}";
    SavedBranches: "{0} branches", "{0} 个分支";
    SavedActionsOne: "{0} manual action", "手动操作 {0} 次";
    SavedActions: "{0} manual actions", "手动操作 {0} 次";
    SavedWhen: "saved {0}", "保存于 {0}";
    UnsavedLeftAt: "left {0}", "离开于 {0}";
    UnsavedTitle: "Left without saving", "离开时未保存";
    SaveShort: "Save", "保存";
    SaveFile: "Save as a file", "存为文件";
    SaveFileShort: "File", "文件";
    FileSaved: "Saved as the file {0}", "已存为文件 {0}";
    ImportRuns: "Import files", "导入文件";
    ExportRuns: "Export all", "全部导出";
    ImportedOne: "1 run imported.", "已导入 1 个运行。";
    Imported: "{0} runs imported.", "已导入 {0} 个运行。";
    AlreadySavedOne: "1 was there already.", "1 个已存在。";
    AlreadySaved: "{0} were there already.", "{0} 个已存在。";
    NotImported: "Not imported: {0}", "未导入：{0}";
    SavedUnreadableOne: "1 saved run cannot be read by this version and is not listed.", "1 个已保存的运行无法被此版本读取，未列出。";
    SavedUnreadable: "{0} saved runs cannot be read by this version and are not listed.", "{0} 个已保存的运行无法被此版本读取，未列出。";
    Continue: "Continue", "继续";
    ContinueOffer: "Continue where you left off: {0} at {1}", "从离开处继续：{0}，{1}";
    Decline: "Not now", "暂不";
    UnsavedLimits: "Your latest {0} scenarios stay here. Runs of built-in scenarios stay for a month, up to {1} of them.", "你自己的场景保留最近 {0} 个，不会过期。内置场景的运行最多保留 {1} 个，一个月后删除。";
    WorkNotSaved: "This browser cannot save your work. It may be lost when you leave or reload the page.", "此浏览器无法保存你的内容，离开或刷新页面后可能丢失。";
    DraftRestore: "Earlier draft", "之前的草稿";
    NotSaved: "Not saved. {0}", "未保存。{0}";
    StoreForbidden: "This browser does not let the page keep anything: the window is private, or stored data is blocked.", "此浏览器不允许页面保存数据：可能是隐私窗口，或已禁止存储。";
    StoreFull: "There is no room left in this browser's storage.", "此浏览器的存储空间已满。";
    StoreTooManyRuns: "{0} runs are saved, which is the limit. Export some and delete them.", "已保存 {0} 个运行，达到上限。请导出一些并删除。";
    StoreRunTooLong: "The run takes {0} characters, and the limit is {1}.", "此运行的文本长达 {0} 个字符，上限为 {1}。";
    StoreGone: "It does not exist any more.", "它已不存在。";
    StoreFailed: "The browser's storage failed: {0}", "浏览器存储出错：{0}";

    // Static figures and other exports.
    ExportAction: "Save a figure or data", "保存图或数据";
    ExportTitle: "Figure and data", "图与数据";
    ExportKind: "Content", "内容";
    ExportTheme: "Theme", "配色";
    ExportThemeLight: "light pages and slides", "浅色页面与幻灯片";
    ExportThemeDark: "dark pages and projectors", "深色页面与投影";
    ExportThemePrint: "paper, black on white", "黑白打印";
    ExportScale: "PNG size", "PNG 尺寸";
    ExportCaption: "Caption", "图注";
    ExportLink: "Link to this run (SVG only)", "指向这次运行的链接（仅 SVG）";
    ExportWithoutRace: "The lanes of the race are not saved, only the run from which it started: {0}. To save another policy, close the race and choose that policy.", "不会保存各条赛道，只保存发起竞赛的那次运行：{0}。要保存其他策略，请先关闭竞赛，再选择该策略。";
    ExportWithoutBaseline: "Only “{0}” is saved, without “{1}”.", "只保存“{0}”，不含“{1}”。";
    ExportWithoutBranch: "Only the current branch is saved, without the one that it is compared with.", "只保存当前分支，不含与它对比的分支。";
    ExportDrawing: "Drawing…", "正在绘制……";
    SaveSvg: "Save SVG", "保存 SVG";
    SavePng: "Save PNG", "保存 PNG";
    ClipTitle: "Clip for slides", "幻灯片用的短片";
    ClipFrom: "From (s)", "起点（秒）";
    ClipTo: "To (s)", "终点（秒）";
    ClipLength: "Duration", "播放时长";
    ClipWidth: "Width", "宽度";
    ClipBackwards: "the end must be after the start", "终点必须晚于起点";
    ClipCancel: "Cancel", "取消";
    SaveWebm: "Save WebM", "保存 WebM";
    SaveGif: "Save GIF", "保存 GIF";
    ExportData: "Data until now", "到当前时刻为止的数据";
    ExportFailed: "The export failed: {0}", "未能生成：{0}";
    DataEvents: "Events (NDJSON)", "事件 (NDJSON)";
    DataTasks: "Tasks (CSV)", "任务 (CSV)";
    DataBars: "Gantt bars (CSV)", "甘特条 (CSV)";
    DataMetrics: "Metrics over time (CSV)", "各时刻的指标 (CSV)";
    DataShiviz: "Log for ShiViz", "ShiViz 日志";
    Storyboard: "Storyboard", "分镜";
    FigureOpenRun: "Open this run in Switchyard", "在 Switchyard 中打开这次运行";
    FigureLost: "lost", "丢失";
    FigureLostRun: "lost with its node", "随节点丢失";
    FigureSnapshot: "in the snapshot", "已在快照中";
    LogAltText: "the log of {0} reaches entry {1}, committed up to {2}", "{0} 的日志到第 {1} 条，已提交到第 {2} 条";
}
