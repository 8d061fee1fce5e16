//! The rules of stage 2 that relate a node's log to the messages that it gets and sends.

use super::call::{Input, Reaction};
use super::finding::{Blame, Checked};
use super::message::Message;
use super::state_rules::common_length;
use switchyard_diagram::{Text, text};
use switchyard_own_raft::{MessageKind, NodeState, Role, Rule};

impl Reaction<'_> {
    /// Checks that the node has not accepted an AppendEntries that it must refuse.
    pub fn check_refusal_of_entries(&self) -> Checked {
        let Some((_, request)) = self.append_entries() else { return Ok(()) };
        let Self { before, after, name, .. } = *self;
        let is_old = request.term < before.term;
        if !is_old && has_previous_entry(before, request) {
            return Ok(());
        }

        let blame = if common_length(&before.log, &after.log) < after.last_index() {
            Blame::Field("log")
        } else if let Some(position) = self.call.find_reply(MessageKind::AppendEntriesReply, true) {
            Blame::Send(position)
        } else {
            return Ok(());
        };

        let (index, term) = (request.log_index, request.log_term);
        let headline = if is_old {
            text!(
                "{name} accepted an AppendEntries of an older term.",
                "{name} 接受了更早任期的 AppendEntries。"
            )
        } else {
            text!(
                "{name} accepted an AppendEntries, although it has no entry of term {term} at prevLogIndex {index}.",
                "{name} 在 prevLogIndex {index} 处没有任期为 {term} 的条目，却接受了 AppendEntries。"
            )
        };
        self.breaks(Rule::ConsistencyCheck, headline, blame).fail()
    }

    /// Checks where the changes to the log come from, and that a follower has stored what it should.
    /// The commands so far are the numbers from 1 to `command_count`.
    pub fn check_log(&self, command_count: u64) -> Checked {
        if !self.checks_logs || matches!(self.call.input, Input::Restart) {
            return Ok(());
        }

        let kept = common_length(&self.before.log, &self.after.log);
        if self.after.role == Role::Leader {
            self.check_leader_log(kept, command_count)
        } else {
            self.check_follower_log(kept)?;
            // A node that ignores or refuses the request promises nothing, and only loses time.
            if self.call.find_reply(MessageKind::AppendEntriesReply, true).is_none() {
                return Ok(());
            }
            self.check_storing(Rule::ConsistencyCheck)
        }
    }

    /// Checks that the node has not refused or ignored an AppendEntries that matches its log.
    pub fn check_acceptance_of_match(&self) -> Checked {
        let Some((from, request)) = self.matching_request() else { return Ok(()) };
        let Some(position) = self.call.find_reply(MessageKind::AppendEntriesReply, false) else {
            return self.check_storing(Rule::AcceptsMatch);
        };

        let (name, leader, previous) = (self.name, &self.names[from], request.log_index);
        let headline = text!(
            "{name} refused {leader}'s AppendEntries, although its log matches at prevLogIndex {previous}.",
            "{name} 的日志在 prevLogIndex {previous} 处是一致的，它却拒绝了 {leader} 的 AppendEntries。"
        );
        self.breaks(Rule::AcceptsMatch, headline, Blame::Send(position)).fail()
    }

    /// Describes how `message` contradicts its sender's log or commit index, if it does.
    pub fn log_contradiction(&self, message: &Message) -> Option<Text> {
        let Self { after, name, .. } = *self;
        let (index, term) = (message.log_index, message.log_term);
        let (last_index, last_term) = (after.last_index(), after.last_term());

        if message.kind == MessageKind::RequestVote && (index, term) != (last_index, last_term) {
            return Some(text!(
                "{name}'s log ends at index {last_index} in term {last_term}, but its RequestVote says index {index} and term {term}.",
                "{name} 的日志止于任期 {last_term} 的索引 {last_index}，它的 RequestVote 却写着索引 {index}、任期 {term}。"
            ));
        }
        if message.kind != MessageKind::AppendEntries {
            return None;
        }

        if !has_previous_entry(after, message) {
            return Some(text!(
                "{name} sent prevLogIndex {index} and prevLogTerm {term}, but its log has no such entry.",
                "{name} 发送的 prevLogIndex 是 {index}、prevLogTerm 是 {term}，但它的日志里没有这样的条目。"
            ));
        }
        if let Some(wrong) = first_missing_entry(after, message) {
            return Some(text!(
                "{name} sent entries after prevLogIndex {index}, but the one for index {wrong} is not its entry {wrong}.",
                "{name} 发送了 prevLogIndex {index} 之后的条目，但其中对应索引 {wrong} 的并不是它的条目 {wrong}。"
            ));
        }
        let (claimed, commit) = (message.leader_commit, after.commit_index);
        (claimed > commit).then(|| {
            text!(
                "{name}'s commitIndex is {commit}, but it sent leaderCommit {claimed}.",
                "{name} 的 commitIndex 是 {commit}，它发送的 leaderCommit 却是 {claimed}。"
            )
        })
    }

    fn check_leader_log(&self, kept: u64, command_count: u64) -> Checked {
        let Self { before, after, name, .. } = *self;
        if kept < before.last_index() {
            // The removal by a node that already led is a violation of Leader Append-Only.
            return if before.role == Role::Leader {
                Ok(())
            } else {
                self.unprovoked_deletion(kept)
            };
        }

        for (position, entry) in after.log.iter().enumerate().skip(kept as usize) {
            let index = position as u64 + 1;
            let is_new_command = |command| {
                let is_repeated =
                    after.log[..position].iter().any(|earlier| earlier.command == Some(command));
                (1..=command_count).contains(&command) && !is_repeated
            };
            let headline = if entry.term != after.term {
                let (wrong, term) = (entry.term, after.term);
                text!(
                    "{name} leads term {term}, but appended an entry of term {wrong}.",
                    "{name} 是任期 {term} 的领导者，却追加了任期为 {wrong} 的条目。"
                )
            } else if !entry.command.is_none_or(is_new_command) {
                text!(
                    "{name} appended entry {index}, which is neither a new command nor a no-op.",
                    "{name} 追加的条目 {index} 既不是新命令，也不是空操作。"
                )
            } else {
                continue;
            };
            return self
                .breaks(Rule::LogSource, headline, Blame::Field("log"))
                .at_index(index)
                .fail();
        }
        Ok(())
    }

    fn check_follower_log(&self, kept: u64) -> Checked {
        let Self { before, after, name, .. } = *self;
        let request = self.append_entries().map(|(_, request)| request);
        if kept < before.last_index() && request.is_none() {
            return self.unprovoked_deletion(kept);
        }

        for index in kept + 1..=after.last_index() {
            if request.and_then(|request| request.entry(index)) == after.entry(index) {
                continue;
            }
            let headline = if matches!(self.call.input, Input::Start) {
                text!(
                    "{name} starts with an entry in its log. The log must start empty, and entry i is log[i - 1].",
                    "{name} 启动时日志里就有条目。日志起初必须为空，条目 i 是 log[i - 1]。"
                )
            } else if index > kept + 1 && before.entry(index) == after.entry(index) {
                text!(
                    "{name} replaced a conflicting entry, but kept its entry {index}, which follows that one.",
                    "{name} 替换了冲突的条目，却保留了它后面的条目 {index}。"
                )
            } else {
                text!(
                    "{name} stored an entry at index {index} that no leader sent for that index.",
                    "{name} 在索引 {index} 保存了一个条目，但领导者并没有为这个索引发送它。"
                )
            };
            return self
                .breaks(Rule::LogSource, headline, Blame::Field("log"))
                .at_index(index)
                .fail();
        }
        Ok(())
    }

    /// Checks that the node has stored an AppendEntries that matches its log, or else breaks `rule`.
    fn check_storing(&self, rule: Rule) -> Checked {
        let Some((from, request)) = self.matching_request() else { return Ok(()) };
        let Self { before, after, name, .. } = *self;
        let leader = &self.names[from];

        // A follower may answer a request that starts below its commit index without reading it.
        if request.log_index >= before.commit_index
            && let Some(index) = first_missing_entry(after, request)
        {
            let headline = if after.entry(index).is_some() {
                text!(
                    "{name} kept its entry {index}, which conflicts with the one that {leader} sent.",
                    "{name} 保留了自己的条目 {index}，但它与 {leader} 发来的条目冲突。"
                )
            } else {
                text!(
                    "{name} did not store entry {index}, although {leader}'s AppendEntries matches its log.",
                    "{leader} 的 AppendEntries 与 {name} 的日志一致，{name} 却没有保存条目 {index}。"
                )
            };
            return self.breaks(rule, headline, Blame::Missing).at_index(index).fail();
        }
        Ok(())
    }

    fn unprovoked_deletion(&self, kept: u64) -> Checked {
        let (name, index) = (self.name, kept + 1);
        let headline = text!(
            "{name} deleted entry {index}, although no leader has sent a conflicting one.",
            "没有领导者发来冲突的条目，{name} 却删除了条目 {index}。"
        );
        self.breaks(Rule::KeepEntries, headline, Blame::Deletion).at_index(index).fail()
    }

    /// Returns the AppendEntries that arrived, with its sender, if the node must accept it.
    fn matching_request(&self) -> Option<(usize, &Message)> {
        let before = self.before;
        self.append_entries()
            .filter(|(_, it)| it.term >= before.term && has_previous_entry(before, it))
    }

    /// Returns the AppendEntries that arrived, with its sender, if the stage checks logs.
    fn append_entries(&self) -> Option<(usize, &Message)> {
        if self.checks_logs { self.call.message_of(MessageKind::AppendEntries) } else { None }
    }
}

/// Returns whether the log of `state` passes the consistency check of `request`.
pub(super) fn has_previous_entry(state: &NodeState, request: &Message) -> bool {
    let previous = state.entry(request.log_index);
    request.log_index == 0 || previous.is_some_and(|entry| entry.term == request.log_term)
}

/// Returns the first index at which the log of `state` lacks the entry that `request` carries.
fn first_missing_entry(state: &NodeState, request: &Message) -> Option<u64> {
    let mut indexes = request.log_index + 1..=request.last_index();
    indexes.find(|index| state.entry(*index) != request.entry(*index))
}
