// A node that elects leaders, and knows nothing of logs or restarts.

function start(node) {
  Object.assign(node, { term: 0, role: "follower", votedFor: null });
  setTimer("election", 150, 300);
}

function onTimer(node, name) {
  if (name === "election" && node.role !== "leader") {
    Object.assign(node, { term: node.term + 1, role: "candidate", votedFor: node.id, voters: [] });
    broadcast(node, "RequestVote");
  }
  if (name === "election") setTimer("election", 150, 300);
  if (name === "heartbeat" && node.role === "leader") sendHeartbeats(node);
}

function onMessage(node, from, message) {
  if (message.term < node.term) return;
  if (message.term > node.term) {
    Object.assign(node, { term: message.term, role: "follower", votedFor: null });
  }

  if (message.type === "RequestVote" && node.votedFor === null) {
    node.votedFor = from;
    setTimer("election", 150, 300);
    send(from, { type: "RequestVoteReply", term: node.term, voteGranted: true });
  } else if (message.type === "RequestVoteReply" && node.role === "candidate") {
    node.voters = [...new Set([...node.voters, from])];
    if (2 * node.voters.length >= node.peers.length) {
      node.role = "leader";
      sendHeartbeats(node);
    }
  } else if (message.type === "AppendEntries") {
    node.role = "follower";
    setTimer("election", 150, 300);
  }
}

function sendHeartbeats(node) {
  broadcast(node, "AppendEntries");
  setTimer("heartbeat", 50, 50);
}

function broadcast(node, type) {
  for (const peer of node.peers) send(peer, { type, term: node.term });
}
