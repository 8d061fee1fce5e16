//! Strings for design briefs and for the form that makes one, each with its key, English and Chinese.

texts! {
    BriefKind: "Design brief", "设计题";
    BriefNumber: "Design brief {0} of {1}", "设计题 {0} / {1}";
    BriefList: "Or solve a design brief, from easy to hard", "或者做一道设计题（由易到难）";
    BriefSeeds: "Seeds {0} to {1}; all must pass", "种子 {0} 至 {1} 须全部通过";
    BriefSeed: "Seed {0}", "种子 {0}";
    BriefShownSeed: "Displayed seed", "当前显示的种子";
    BriefCount: "{0} of {1}", "{0} / {1}";
    BriefCause: "Cause: ", "原因：";
    BriefNoCause: "unclear", "不明确";
    BriefFindingCause: "Looking for the cause…", "正在查找原因……";
    BriefSeedShown: "Seed {0} is shown at {1}.", "显示种子 {0} 在 {1} 的情形。";
    BriefWorstSeedShown: "Seed {0}, the worst, is shown at {1}.", "显示最差的种子 {0} 在 {1} 的情形。";
    BriefEndShown: "Seed {0} is shown at the end of its run.", "显示种子 {0} 运行结束时的情形。";
    BriefRangeHint: "from {0} to {1}", "{0} 至 {1}";
    BriefHint: "Hint {0} of {1}", "提示 {0} / {1}";
    BriefShowHint: "Show a hint", "查看提示";
    BriefNextHint: "Next hint", "下一条提示";
    BriefHideHints: "Hide hints", "收起提示";
    BriefCheck: "Check", "检查";
    BriefUnchecked: "Not checked", "尚未检查";
    BriefChanged: "The design changed", "设计已改动";
    BriefChecking: "Checking…", "正在检查……";
    BriefPassed: "Passed", "已通过";
    BriefNotPassed: "Not passed", "未通过";
    BriefGoalsMet: "{0} of {1} goals met", "已达成 {0} / {1} 个目标";
    BriefOverBudget: "Over budget", "超出预算";
    BriefCoresUsed: "{0} of {1} cores", "用了 {0} 核，限 {1} 核";
    BriefNext: "Next brief", "下一题";
    BriefChanges: "What you may change", "可以修改的设置";
    BriefFixed: "{0}, fixed", "{0}（固定）";
    BriefCores: "Cores", "核数";
    BriefBudget: "Budget", "预算";
    BriefWholeSystem: "all tiers", "所有层";
    BriefRange: "This brief allows {0} to {1}.", "本题允许的范围是 {0} 至 {1}。";
    BriefWholeRange: "This brief allows whole numbers from {0} to {1}.", "本题允许 {0} 至 {1} 的整数。";
    BriefCannotRun: "The design cannot be run", "无法运行这个设计";

    // The form "Make an exercise".
    MakeBrief: "Design brief: change a system", "设计题：改进一个系统";
    MakeChanges: "What the student may change", "允许学生修改的设置";
    MakeFrom: "From", "从";
    MakeTo: "To", "到";
    MakeLimit: "Limit", "上限";
    MakeBudget: "Budget in cores (the design has {0})", "核数预算（当前设计用了 {0} 核）";
    MakeDefaultBriefTask: "Change the design until it meets every goal.", "修改设计，使它达成全部目标。";
    MakeNeedsChange: "Choose a goal, and at least 1 setting that may change.", "请选择目标，并至少允许修改 1 项设置。";
    MakeStartPasses: "The starting design passes already. Tighten a goal, lower the budget, or add a fault.", "初始设计已经能通过。请收紧目标、降低预算或添加故障。";
    MakeStartFails: "The starting design does not pass. Try it to see that it can be solved.", "初始设计不能通过。请试做一遍，确认它有解。";
}
