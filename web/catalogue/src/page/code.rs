//! Strings for the field in which code is edited. CodeMirror replaces `$`, `$1` and `$2` itself.

texts! {
    CodeKeys: "Esc, then Tab leaves · Ctrl+F finds · Ctrl+/ comments", "先按 Esc 再按 Tab 离开 · Ctrl+F 查找 · Ctrl+/ 注释";
    CodeLine: "Line {0}: {1}", "第 {0} 行：{1}";
    CodeSelectLine: "Go to line {0}", "转到第 {0} 行";

    CodeFind: "Find", "查找";
    CodeReplacement: "Replace with", "替换为";
    CodeNext: "Next", "下一个";
    CodePrevious: "Previous", "上一个";
    CodeMatchCase: "Match case", "区分大小写";
    CodeRegexp: "Regex", "正则表达式";
    CodeWholeWords: "Whole words", "全字匹配";
    CodeReplace: "Replace", "替换";
    CodeReplaceAll: "Replace all", "全部替换";
    CodeCurrentMatch: "Current match", "当前匹配项";
    CodeOnLine: "on line", "所在行";
    CodeReplacedMatches: "Matches replaced: $", "已替换 $ 处";
    CodeReplacedMatch: "Replaced the match on line $", "已替换第 $ 行的匹配项";
    CodeGoToLine: "Go to line", "转到行";
    CodeGo: "Go", "跳转";
    CodeCompletions: "Completions", "补全建议";
    CodeControlCharacter: "Control character", "控制字符";
    CodeSelectionDeleted: "Selection deleted", "已删除所选内容";

    CodeUnclosed: "Line $1: this “$2” is never closed.", "第 $1 行：这个“$2”没有闭合。";
    CodeUnexpected: "Line $1: “$2” is not expected here.", "第 $1 行：这里不应出现“$2”。";
    CodeMissing: "Line $1: something is missing after “$2”.", "第 $1 行：“$2”后面缺少内容。";
    CodeRedeclared: "Line $1: “$2” is already declared.", "第 $1 行：“$2”已经声明过了。";
    CodeFullWidth: "Line $1: “$2” is not an ASCII sign. Type the plain one instead.", "第 $1 行：“$2”是全角符号，请改用英文半角符号。";
    CodeAssigned: "Line $1: “$2” assigns a value. Compare with “===”, or add parentheses if you mean to assign.", "第 $1 行：“$2”是赋值。比较请写“===”；确实要赋值，请再加一对括号。";

    CodeHelpSend: "sends a message to a node", "向一个节点发送消息";
    CodeHelpSetTimer: "starts a timer, or starts it again", "启动或重置定时器";
    CodeHelpCancelTimer: "stops a timer", "取消定时器";
    CodeHelpSave: "stores a value that survives a restart", "保存一个值，重启后仍在";
    CodeHelpPrint: "prints beside the step", "在这一步旁边打印";
    CodeHelpId: "this node's name", "本节点的名字";
    CodeHelpPeers: "the names of the other nodes", "其他节点的名字";
    CodeHelpTerm: "the current term", "当前任期";
    CodeHelpRole: "follower, candidate or leader", "跟随者、候选人或领导者";
    CodeHelpVotedFor: "a node's name, or null", "本任期投给了谁，或 null";
    CodeHelpLog: "entry i is log[i - 1]", "第 i 条是 log[i - 1]";
    CodeHelpCommitIndex: "index of the last committed entry", "最后一条已提交条目的索引";
    CodeHelpNextIndex: "by peer: the next index to send", "下一条要发给各节点的索引";
    CodeHelpMatchIndex: "by peer: the last index it has", "各节点已复制到的索引";
    CodeHelpType: "the kind of message", "消息的类型";
    CodeHelpSenderTerm: "the sender's term", "发送者的任期";
    CodeHelpCandidateId: "RequestVote: who asks", "RequestVote：谁在拉票";
    CodeHelpLastLogIndex: "RequestVote: index of its last entry", "RequestVote：最后一条的索引";
    CodeHelpLastLogTerm: "RequestVote: term of its last entry", "RequestVote：最后一条的任期";
    CodeHelpVoteGranted: "RequestVoteReply: true for a vote", "RequestVoteReply：是否投票";
    CodeHelpLeaderId: "AppendEntries: who leads", "AppendEntries：谁是领导者";
    CodeHelpPrevLogIndex: "AppendEntries: index before the entries", "AppendEntries：前一条的索引";
    CodeHelpPrevLogTerm: "AppendEntries: term at prevLogIndex", "AppendEntries：前一条的任期";
    CodeHelpEntries: "AppendEntries: the entries to store", "AppendEntries：要存入的条目";
    CodeHelpLeaderCommit: "AppendEntries: the leader's commitIndex", "AppendEntries：领导者的 commitIndex";
    CodeHelpSuccess: "AppendEntriesReply: true if the logs match", "AppendEntriesReply：日志是否匹配";
    CodeHelpCommand: "a number, or null for a no-op", "一个数，null 表示空操作";
}
