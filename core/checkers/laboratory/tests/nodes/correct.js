// A correct Raft node. The tests make wrong nodes and other correct ones by editing it.

function start(node, saved) {
  node.term = saved ? saved.term : 0;
  node.votedFor = saved ? saved.votedFor : null;
  node.log = saved ? saved.log : [];
  node.role = "follower";
  node.commitIndex = 0;
  restartElectionTimer();
}

function onTimer(node, name) {
  if (name === "election") {
    startElection(node);
  } else {
    sendHeartbeats(node);
  }
}

function onCommand(node, command) {
  node.log.push({ term: node.term, command });
  persist(node);
  sendHeartbeats(node);
}

function onMessage(node, from, message) {
  if (message.term > node.term) {
    node.term = message.term;
    node.votedFor = null;
    becomeFollower(node);
    persist(node);
  }

  if (message.type === "RequestVote") {
    onRequestVote(node, from, message);
  } else if (message.type === "RequestVoteReply") {
    onRequestVoteReply(node, from, message);
  } else if (message.type === "AppendEntries") {
    onAppendEntries(node, from, message);
  } else {
    onAppendEntriesReply(node, from, message);
  }
}

function becomeFollower(node) {
  if (node.role === "leader") {
    cancelTimer("heartbeat");
    restartElectionTimer();
  }
  node.role = "follower";
}

function startElection(node) {
  node.term += 1;
  node.role = "candidate";
  node.votedFor = node.id;
  node.votes = [node.id];
  persist(node);
  restartElectionTimer();

  for (const peer of node.peers) {
    send(peer, {
      type: "RequestVote",
      term: node.term,
      candidateId: node.id,
      lastLogIndex: node.log.length,
      lastLogTerm: termAt(node, node.log.length),
    });
  }
}

function onRequestVote(node, from, request) {
  const lastTerm = termAt(node, node.log.length);
  const isUpToDate =
    request.lastLogTerm > lastTerm ||
    (request.lastLogTerm === lastTerm && request.lastLogIndex >= node.log.length);
  const isFree = node.votedFor === null || node.votedFor === from;
  const voteGranted = request.term === node.term && isFree && isUpToDate;

  if (voteGranted) {
    node.votedFor = from;
    persist(node);
    restartElectionTimer();
  }
  send(from, { type: "RequestVoteReply", term: node.term, voteGranted });
}

function onRequestVoteReply(node, from, reply) {
  if (node.role !== "candidate" || reply.term !== node.term) return;
  if (!reply.voteGranted) return;

  if (!node.votes.includes(from)) node.votes.push(from);
  if (isMajority(node, node.votes.length)) becomeLeader(node);
}

function becomeLeader(node) {
  node.role = "leader";
  node.nextIndex = {};
  node.matchIndex = {};
  for (const peer of node.peers) {
    node.nextIndex[peer] = node.log.length + 1;
    node.matchIndex[peer] = 0;
  }
  cancelTimer("election");
  sendHeartbeats(node);
}

function sendHeartbeats(node) {
  for (const peer of node.peers) {
    sendEntries(node, peer);
  }
  setTimer("heartbeat", 50, 50);
}

function sendEntries(node, peer) {
  const prevLogIndex = node.nextIndex[peer] - 1;
  send(peer, {
    type: "AppendEntries",
    term: node.term,
    leaderId: node.id,
    prevLogIndex,
    prevLogTerm: termAt(node, prevLogIndex),
    entries: node.log.slice(prevLogIndex),
    leaderCommit: node.commitIndex,
  });
}

function onAppendEntries(node, from, request) {
  const refusal = { type: "AppendEntriesReply", term: node.term, success: false };
  if (request.term < node.term) return send(from, refusal);

  becomeFollower(node);
  restartElectionTimer();
  if (termAt(node, request.prevLogIndex) !== request.prevLogTerm) return send(from, refusal);

  let index = request.prevLogIndex;
  for (const entry of request.entries) {
    index += 1;
    if (termAt(node, index) !== entry.term) {
      node.log = node.log.slice(0, index - 1);
      node.log.push(entry);
    }
  }
  persist(node);

  node.commitIndex = Math.max(node.commitIndex, Math.min(request.leaderCommit, index));
  send(from, { type: "AppendEntriesReply", term: node.term, success: true, index });
}

function onAppendEntriesReply(node, from, reply) {
  if (node.role !== "leader" || reply.term !== node.term) return;

  if (reply.success) {
    node.matchIndex[from] = Math.max(node.matchIndex[from], reply.index);
    node.nextIndex[from] = node.matchIndex[from] + 1;
    advanceCommitIndex(node);
  } else if (node.nextIndex[from] > node.matchIndex[from] + 1) {
    node.nextIndex[from] -= 1;
    sendEntries(node, from);
  }
}

function advanceCommitIndex(node) {
  for (let index = node.commitIndex + 1; index <= node.log.length; index += 1) {
    const copies = 1 + node.peers.filter((peer) => node.matchIndex[peer] >= index).length;
    if (isMajority(node, copies) && termAt(node, index) === node.term) {
      node.commitIndex = index;
    }
  }
}

// Returns 0 for index 0, and null beyond the end of the log.
function termAt(node, index) {
  if (index === 0) return 0;
  return index <= node.log.length ? node.log[index - 1].term : null;
}

function isMajority(node, count) {
  return 2 * count > node.peers.length + 1;
}

function restartElectionTimer() {
  setTimer("election", 150, 300);
}

function persist(node) {
  save({ term: node.term, votedFor: node.votedFor, log: node.log });
}
