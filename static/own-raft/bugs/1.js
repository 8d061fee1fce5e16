// This node elects a leader.
// It has one bug. Test it, and follow the failing run.

function start(node) {
  node.term = 0;
  node.votedFor = null;
  node.log = [];
  node.role = "follower";
  node.commitIndex = 0;
  restartElectionTimer();
}

function onTimer(node, name) {
  if (name === "heartbeat") {
    sendHeartbeats(node);
  } else if (node.role !== "leader") {
    startElection(node);
  }
}

function onMessage(node, from, message) {
  if (message.term > node.term) {
    node.term = message.term;
    node.votedFor = null;
    becomeFollower(node);
  }

  if (message.type === "RequestVote") {
    onRequestVote(node, from, message);
  } else if (message.type === "RequestVoteReply") {
    onRequestVoteReply(node, from, message);
  } else if (message.type === "AppendEntries") {
    onAppendEntries(node, from, message);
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
  restartElectionTimer();

  for (const peer of node.peers) {
    send(peer, {
      type: "RequestVote",
      term: node.term,
      candidateId: node.id,
      lastLogIndex: 0,
      lastLogTerm: 0,
    });
  }
}

function onRequestVote(node, from, request) {
  const reply = {
    type: "RequestVoteReply",
    term: node.term,
    voteGranted: false,
  };
  if (request.term < node.term) return send(from, reply);

  if (node.votedFor === null || node.votedFor === from) {
    reply.voteGranted = true;
    node.votedFor = from;
  }
  restartElectionTimer();
  send(from, reply);
}

function onRequestVoteReply(node, from, reply) {
  if (node.role !== "candidate") return;
  if (reply.term !== node.term) return;

  if (reply.voteGranted && !node.votes.includes(from)) {
    node.votes.push(from);
  }
  if (isMajority(node, node.votes.length)) {
    becomeLeader(node);
  }
}

function becomeLeader(node) {
  node.role = "leader";
  cancelTimer("election");
  sendHeartbeats(node);
}

function sendHeartbeats(node) {
  for (const peer of node.peers) {
    send(peer, {
      type: "AppendEntries",
      term: node.term,
      leaderId: node.id,
      prevLogIndex: 0,
      prevLogTerm: 0,
      entries: [],
      leaderCommit: 0,
    });
  }
  setTimer("heartbeat", 50, 50);
}

function onAppendEntries(node, from, request) {
  const success = request.term === node.term;
  if (success) {
    becomeFollower(node);
    restartElectionTimer();
  }
  send(from, {
    type: "AppendEntriesReply",
    term: node.term,
    success,
  });
}

function isMajority(node, count) {
  return 2 * count > node.peers.length + 1;
}

function restartElectionTimer() {
  setTimer("election", 150, 300);
}
