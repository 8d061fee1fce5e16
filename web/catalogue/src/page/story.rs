//! Strings for stories: reading one, recording one, and the parts of the picture that they show.

// Each row is `Key: English, Chinese;`.
texts! {
    StoryAction: "Step by step", "分步讲解";
    StoryNone: "This scenario has no story", "这个场景没有分步讲解";
    StoryFailed: "The story cannot be opened", "无法打开这个故事";
    StoryBack: "Back", "上一步";
    StoryNext: "Next", "下一步";
    StoryReturn: "Back to the story", "回到故事";
    StoryExplore: "Keep exploring", "继续探索";
    StorySkip: "Skip to the sandbox", "跳过，直接进入沙盒";
    StoryLeave: "Leave the story", "退出故事";
    StorySandbox: "Open the sandbox", "进入沙盒";
    StoryOthers: "Other protocols:", "其他协议：";
    StoryPosition: "{0} of {1}", "{0} / {1}";
    StoryStepNumber: "Step {0}", "第 {0} 步";
    StoryHint: "This is a real run. Choose a computer or a message to interfere.", "这是一次真实的运行。点选计算机或消息，就能插手干预。";
    StoryHintRun: "This is a real run, which waits for you.", "这是一次真实的运行，每一步都会等你。";
    StoryHintAsk: "Try it in the picture, or let Next do it for you.", "在图中亲手试试，或者点“下一步”代劳。";
    StoryBranched: "You have changed the run. The story goes on from here.", "你改变了运行过程，故事将从这里接着讲。";
    StoryLeft: "Your run has left the story.", "你的运行已经偏离了故事。";
    StoryNeverHolds: "Step {0} never comes: the story waits in vain for “{1}”.", "到不了第 {0} 步：故事等不到“{1}”。";
    StoryNeverComes: "Step {0} never comes: it is too far away, or names something that the run lacks.", "到不了第 {0} 步：它太遥远，或者提到了运行中没有的对象。";
    StoryRefused: "Step {0} cannot be played: {1}", "无法播放第 {0} 步：{1}";
    StoryVoteRequest: "Vote for me?", "投我一票？";
    StoryVoteGranted: "Yes", "同意";
    StoryVoteRefused: "No", "拒绝";
    StoryLeaderMessage: "I lead", "我是领导者";
    StoryLeaderReply: "OK", "收到";
    StoryPartTimers: "Timers", "计时器";
    StoryPartMessages: "Messages", "消息";
    StoryPartVotes: "Votes", "选票";
    StoryPartRoles: "Roles", "角色";
    StoryPartTerms: "Terms", "任期";
    StoryPartCommit: "Commit line", "提交线";
    StoryPartIndexes: "Match and next", "匹配进度";
    RecorderAction: "Record a story", "录制故事";
    RecorderIntro: "Play the run and act on it. Pause wherever you have something to say.", "播放并操作这次运行，在想讲解的地方暂停。";
    RecorderTitle: "Title", "标题";
    RecorderAdd: "Add a step here", "在此添加一步";
    RecorderRemove: "Remove this step", "删除这一步";
    RecorderTrigger: "Stop at", "停在";
    RecorderAfterEvent: "{1} after the next {0}", "下一次{0}之后 {1}";
    RecorderAfterTime: "{0} later", "{0} 之后";
    RecorderParts: "Show", "显示";
    RecorderPoint: "Point at", "指向";
    RecorderAdapts: "My sentences stay true if the reader interferes", "读者干预后，我的讲解依然成立";
    RecorderFull: "The story has as many steps as it can have.", "步数已达上限。";
    RecorderOtherBranch: "The run has changed before the last step. Undo that, or remove the step.", "最后一步之前的运行已经改变。请撤销改动，或删除这一步。";
    RecorderTooEarly: "Play past the last step, or remove it.", "请播放到最后一步之后，或删除这一步。";
    RecorderIncomplete: "Give the story a title, and each step a sentence.", "请填写标题，并为每一步写一句话。";
    RecorderTry: "Try it", "试播";
    RecorderFile: "Save the file", "保存文件";
    RecorderLink: "Link", "链接";
    RecorderEmbed: "Embed code", "嵌入代码";
}
