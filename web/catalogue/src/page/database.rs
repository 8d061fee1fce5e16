//! Strings for databases of runs and parameter sweeps, each with its key, English and Chinese. A
//! sweep compares settings, and a trial is one run of a setting with one seed.

texts! {
    Database: "Database", "数据库";
    BackToDatabase: "Back to the database", "返回数据库";
    DatabaseRuns: "Runs", "运行";
    DatabaseSweeps: "Sweeps", "参数扫描";
    DatabaseHasNoEntries: "It holds no run and no sweep.", "其中没有运行，也没有参数扫描。";
    DatabaseWalHint: "The latest results may still be in {0}-wal. If that file exists, open the two together.", "最新的结果可能仍在 {0}-wal 中。如果该文件存在，请同时打开这两个文件。";
    DatabaseUnlisted: "Older entries not listed: {0}. The command line shows all.", "另有 {0} 条较早的记录未列出，可用命令行查看全部。";
    DatabaseFinished: "finished at {0}", "于 {0} 结束";
    DatabaseStopped: "stopped at {0}", "于 {0} 停止";
    DatabaseUnfinished: "unfinished, stored up to {0}", "未完成，已保存到 {0}";
    DatabaseSeed: "seed {0}", "种子 {0}";
    DatabaseMet: "expectations met", "符合预期";
    DatabaseUnmet: "expectations not met: {0}", "不符合预期：{0}";
    DatabaseSetting: "{0} setting", "{0} 组设置";
    DatabaseSettings: "{0} settings", "{0} 组设置";
    DatabaseTrials: "trials: {0} of {1}", "已试验 {0} 次，计划 {1} 次";
    DatabaseTrialsFailingExpectations: "expectations not met in {0} of them", "其中 {0} 次不符合预期";
    DatabaseVersion: "version {0}", "版本 {0}";

    // A sweep's charts.
    DatabaseNoResult: "No result yet. Run or merge the missing trials on the command line.", "尚无结果。用命令行运行或合并缺少的试验后即可得到。";
    DatabaseMetric: "Metric", "指标";
    DatabaseLegend: "A dot is the mean over the seeds, and a line its 95 % confidence interval. Differences are paired by seed. A setting is best only if no interval of a difference contains 0.", "圆点是各种子下的均值，线段是其 95% 置信区间。差值按种子配对计算；只有所有差值的区间都不含 0 时，才认定某组设置最优。";
    DatabaseWinner: "{0} is best", "{0} 最优";
    DatabaseNoWinner: "No setting is clearly best", "没有明显最优的设置";
    DatabaseNoMetric: "No trial has this metric", "各次试验均无此指标";
    DatabaseSeconds: "in seconds", "单位：秒";
    DatabaseLowerIsBetter: "lower is better", "越小越好";
    DatabaseHigherIsBetter: "higher is better", "越大越好";
    DatabaseSettingHead: "setting", "设置";
    DatabaseMean: "mean", "均值";
    DatabaseAgainstBaseline: "against {0}", "与 {0} 之差";
    DatabaseUnfinishedWorkShare: "cannot win: {0} % of its work is undone", "有 {0}% 的工作未完成，不参与评比";
    DatabaseReservedCountsAsUsed: "what containers reserve counts as used", "容器预留的部分也计为已用";
    DatabaseNotSignificant: "within the noise", "在随机波动之内";

    // A stored run that is opened. Its fingerprint is the hash of its events.
    DatabaseRun: "Run {0} of {1}", "{1} 中的运行 {0}";
    DatabaseFingerprintMatches: "{0}: the fingerprint matches the stored one.", "{0}：指纹与保存时一致。";
    DatabaseFingerprintDiffers: "This version of Switchyard runs the stored scenario differently.", "当前版本的 Switchyard 运行此场景的结果与保存时不同。";
    DatabaseFingerprints: "Version {0} stored the fingerprint {1}. Here it is {2}.", "版本 {0} 保存的指纹是 {1}，此处得到的是 {2}。";
    DatabaseFingerprintUnchecked: "The run is too long to check its fingerprint here. Version {0} stored it.", "此运行过长，未在此比对指纹。它由版本 {0} 保存。";

    // Errors when opening or saving a file.
    DatabaseEmpty: "It has no tables. If there is a file {0}-wal, they are in it: open the two together.", "其中没有数据表。如果存在文件 {0}-wal，数据就在那里，请同时打开这两个文件。";
    DatabaseOfOtherApplication: "It is the database of another program.", "这是其他程序的数据库。";
    DatabaseNewer: "Its format has version {0}, and this page reads up to {1}. Use a newer Switchyard.", "其格式版本为 {0}，此页面最高支持版本 {1}。请使用更新的 Switchyard。";
    DatabaseDamaged: "It is damaged or cut short. If there is a file {0}-wal, open the two together.", "文件已损坏或不完整。如果存在文件 {0}-wal，请同时打开这两个文件。";
    DatabaseWalOnly: "It is only the write-ahead log of a database. Open it together with {0}.", "这只是数据库的预写日志，请与 {0} 一起打开。";
    DataDatabase: "Database (SQLite)", "数据库 (SQLite)";
    DatabaseTooLong: "the run is too long for the page. The command line saves it with --store.", "此运行过长，页面无法保存。可在命令行中用 --store 保存。";
}
