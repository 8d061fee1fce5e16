//! Strings for "Write your own Raft". Its task is in `static/own-raft`, and its rules and reports
//! are in `core/checkers/own-raft`.

texts! {
    OwnRaftTitle: "Write your own Raft", "自己写一个 Raft";
    OwnRaftName: "Your own Raft", "你自己的 Raft";
    OwnRaftStages: "Stages", "阶段";
    OwnRaftUntested: "not tested", "尚未测试";
    OwnRaftPassed: "passed", "已通过";
    OwnRaftPassedSoFar: "passed so far", "暂时通过";
    OwnRaftFailed: "failed", "未通过";
    OwnRaftPassedEarlier: "passed by earlier code", "之前的代码曾通过";
    OwnRaftTest: "Test stage {0}", "测试第 {0} 阶段";
    OwnRaftRun: "Run freely", "自由运行";

    OwnRaftTask: "Task", "题目";
    OwnRaftRules: "Rules", "规则";
    OwnRaftRunTab: "Run", "运行";
    OwnRaftDivider: "Width of the code", "代码区的宽度";
    OwnRaftRulesIntro: "The checker tests these rules after every step. They are stricter than safety, so that you see the step with the mistake.", "检查器在每一步之后检查下列规则。它们比安全性更严格，这样你看到的就是出错的那一步。";
    OwnRaftSpeedRules: "Breaking the following rules only costs time, so they are reported last.", "违反下列规则只会耽误时间，所以它们最后才报告。";
    OwnRaftSource: "Your Raft node, in JavaScript", "你的 Raft 节点（JavaScript）";
    OwnRaftCaller: "Line {0} led here.", "调用来自第 {0} 行。";
    OwnRaftSaved: "Saved in this browser", "已保存在此浏览器";
    OwnRaftUnsaved: "This browser does not save your code. Download it before you leave.", "此浏览器无法保存你的代码，离开前请先下载。";
    OwnRaftDownload: "Download raft.js", "下载 raft.js";
    OwnRaftOpen: "Open a file", "打开文件";
    OwnRaftBadFile: "The file must be text of at most 32 kB. Your code is unchanged.", "文件必须是不超过 32 kB 的文本。你的代码没有改动。";
    OwnRaftStartOver: "Start over", "从头开始";
    OwnRaftRestore: "Restore earlier code", "恢复之前的代码";
    OwnRaftReplaced: "Your earlier code is kept.", "你之前的代码仍然保留着。";
    OwnRaftFromLink: "This code is from a link. It runs only when you ask.", "这段代码来自链接，你点击之后才会运行。";
    OwnRaftNoSource: "This link has no code.", "这个链接里没有代码。";
    OwnRaftBadLink: "This link is damaged or incomplete. Your draft is unchanged.", "这个链接已损坏或不完整。你的草稿没有改动。";
    OwnRaftAdopt: "Edit it as my draft", "作为我的草稿来编辑";
    OwnRaftMyDraft: "Go to my draft", "回到我的草稿";
    OwnRaftLinkWithoutRun: "The link is copied. It has your code, but the run was too long for it.", "链接已复制。其中有你的代码，但运行太长，没有包含在内。";
    OwnRaftLinkTooLong: "This is too long for a link.", "内容太长，无法生成链接。";

    OwnRaftBugTitle: "Find the bug", "找出缺陷";
    OwnRaftBugNumber: "Exercise {0}", "练习 {0}";
    OwnRaftBugIntro: "This node has one bug. Test it, follow the failing run, and mend the code.", "这个节点有一个缺陷。测试它，顺着失败的运行找到原因，再修好代码。";
    OwnRaftShowHint: "Show a hint", "查看提示";
    OwnRaftHideHint: "Hide the hint", "隐藏提示";
    OwnRaftBugSolved: "You have found the bug.", "你找到了这个缺陷。";
    OwnRaftNextBug: "Next exercise", "下一个练习";

    OwnRaftGoalElection: "Make your nodes elect one leader.", "让你的节点选出一个领导者。";
    OwnRaftGoalReplication: "Make your leader replicate and commit commands.", "让你的领导者复制并提交命令。";
    OwnRaftGoalPersistence: "Make your nodes survive a restart.", "让你的节点经得起重启。";
    OwnRaftIntro: "Read the task, write the handlers, and test them. When a rule is broken, you see a short run and the line of code to look at.", "读题目，写处理函数，然后测试。失败时，你会看到一段很短的运行和该检查的那一行。";
    OwnRaftLesson: "Follow the lesson", "跟着课程做";
    OwnRaftLoading: "Loading …", "正在加载……";
    OwnRaftTesting: "Testing stage {0} …", "正在测试第 {0} 阶段……";
    OwnRaftProgress: "{0} of {1} random runs have broken no rule.", "共 {1} 次随机运行，已有 {0} 次没有违反规则。";
    OwnRaftCancelled: "You cancelled the test.", "你取消了测试。";
    OwnRaftStagePassed: "Stage {0} is passed.", "第 {0} 阶段已通过。";
    OwnRaftStagePassedSoFar: "Stage {0} is passed so far.", "第 {0} 阶段暂时通过。";
    OwnRaftSearchGoesOn: "You can go on. You will be told if a later run finds a bug.", "你可以继续。后面的运行如果发现缺陷，会告诉你。";
    OwnRaftSafetySearch: "The search for a worse bug goes on.", "还在继续寻找更严重的缺陷。";
    OwnRaftLateBug: "A later run of stage {0} has found a bug.", "第 {0} 阶段后面的一次运行发现了缺陷。";
    OwnRaftLateProblem: "The test of stage {0} could not be finished.", "第 {0} 阶段的测试没能完成。";
    OwnRaftShowReason: "Show why", "查看原因";
    OwnRaftSearchDropped: "The unfinished test has stopped. Test that code again for a full verdict.", "未完成的测试已停止。要得到最终结论，请重新测试那份代码。";
    OwnRaftLateWalk: "The first runs passed, but run {0} has found this bug.", "前面的运行都通过了，但第 {0} 次运行发现了这个缺陷。";
    OwnRaftPassDetail: "Your nodes broke no rule in {0} random runs with {1} events. That is good evidence, but no proof.", "在 {0} 次随机运行、共 {1} 个事件中，你的节点没有违反任何规则。这是有力的证据，但不是证明。";
    OwnRaftNextStage: "Go to stage {0}", "进入第 {0} 阶段";
    OwnRaftCannotRun: "Your code cannot run.", "你的代码无法运行。";
    OwnRaftUnknown: "The verdict is unknown.", "无法得出结论。";
    OwnRaftTooSlow: "Your code took too long to answer, and was stopped. Look for a very large array or string.", "你的代码迟迟没有返回，已被中止。请检查是否有过大的数组或字符串。";
    OwnRaftNoEngine: "This copy of Switchyard cannot run JavaScript.", "这份 Switchyard 无法运行 JavaScript。";
    OwnRaftNoQuickJs: "It was built without QuickJS. Its owner can install npm and build it again. You can still download raft.js and use switchyard test.", "它在构建时缺少 QuickJS。站点的维护者可以安装 npm 后重新构建。你仍然可以下载 raft.js，用 switchyard test 来测试。";
    OwnRaftError: "A part of this page could not be loaded, or has stopped.", "页面的一部分无法加载，或已停止工作。";
    OwnRaftCitation: "{0} ({1}).", "{0}（{1}）。";
    OwnRaftConsequence: "In a run of {0} steps, your code also violates {1}.", "在一次 {0} 步的运行中，你的代码还违反了{1}。";
    OwnRaftShowConsequence: "Show that run", "查看那次运行";
    OwnRaftShowFirst: "Back to the first run", "回到第一次运行";
    OwnRaftEdited: "You have changed the code since this run.", "这次运行之后，你修改过代码。";

    OwnRaftSteps: "Steps", "步骤";
    OwnRaftStart: "The nodes start", "各节点启动";
    OwnRaftStepCount: "Step {0} of {1}", "第 {0} / {1} 步";
    OwnRaftShortened: "shortened from {0}", "由 {0} 步缩短而来";
    OwnRaftStepOn: "Step {0} on {1}", "第 {0} 步，{1}";
    OwnRaftStartOf: "The start of {0}", "{0} 启动";
    OwnRaftAllFields: "Show all fields", "显示所有字段";
    OwnRaftChangedFields: "Show only changes", "只显示变化";
    OwnRaftClues: "Other lines to look at", "其他值得检查的行";
    OwnRaftReads: "What each line read", "各行读到的值";
    OwnRaftLine: "Line {0}", "第 {0} 行";
    OwnRaftBefore: "{0} before", "{0}（之前）";
    OwnRaftAfter: "{0} after", "{0}（之后）";
    OwnRaftCommand: "command {0}", "命令 {0}";
    OwnRaftEntry: "entry {0}", "条目 {0}";
    OwnRaftSentInStep: "sent in step {0}", "第 {0} 步发出";
    OwnRaftNodeState: "{0}: {1}, term {2}, last index {3}, commit index {4}.", "{0}：{1}，任期 {2}，最后索引 {3}，提交索引 {4}。";

    OwnRaftNodes: "Nodes", "节点";
    OwnRaftNodeCount: "Run {0} nodes", "改为 {0} 个节点";
    OwnRaftCrash: "Crash {0}", "让 {0} 宕机";
    OwnRaftRestart: "Restart {0}", "重启 {0}";
    OwnRaftTimeOut: "Time out {0}", "让 {0} 超时";
    OwnRaftCut: "Cut {0}–{1}", "切断 {0}–{1}";
    OwnRaftMend: "Mend {0}–{1}", "恢复 {0}–{1}";
    OwnRaftSend: "Send a command", "发送命令";
    OwnRaftFull: "This run has reached its limit of events.", "这次运行的事件数已达上限。";
    OwnRaftFullHelp: "Rewind it, or start another with “Run freely”.", "可以回退，或者点“自由运行”重新开始。";
}
