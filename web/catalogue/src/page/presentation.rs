//! Strings for presentation mode: its actions and the questions for the audience.

// Each row is `Key: English, Chinese;`.
texts! {
    PresentAction: "Present to a class", "课堂演示";
    PresentEnd: "Stop presenting", "结束演示";
    PresentOnlyHint: "Only while presenting: press Z first", "仅在演示时可用：请先按 Z";
    NextCue: "Presenting: next key moment", "演示：下一个关键时刻";
    PreviousCue: "Presenting: previous key moment", "演示：上一个关键时刻";
    PresentToggleTheme: "Presenting: dark or bright room", "演示：适应较暗或较亮的教室";
    PresentBlank: "Presenting: black screen on or off", "演示：黑屏或恢复画面";
    AskFirstLeader: "No node leads yet. Which one will?", "还没有领导者。哪个节点会当选？";
    AskLeaderPaused: "The leader is paused. Who leads next?", "领导者已暂停。下一个领导者会是谁？";
    AskPartitioned: "The network is partitioned. Who leads now?", "网络出现分区。现在由谁领导？";
    AskVote: "{0} asks for votes. Will it win?", "{0} 请求投票。它会当选吗？";
    AskTasks: "{0} has crashed. What becomes of its tasks?", "{0} 已宕机。它的任务会怎样？";
    AskTasksPaused: "{0} is paused. What becomes of its tasks?", "{0} 已暂停。它的任务会怎样？";
    AskNextTask: "{0}: which one runs next?", "{0}：接下来运行哪一个？";
    AnswerNextTask: "{0} runs.", "运行 {0}。";
    AskSafety: "Does the protocol stay safe?", "协议的安全性还成立吗？";
    AskBreakpoint: "Will this become true: {0}?", "这个条件会成立吗：{0}？";
    AnswerBreakpoint: "It has become true: {0}", "条件已成立：{0}";
}
