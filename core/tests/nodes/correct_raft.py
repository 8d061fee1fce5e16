"""The handlers of core/checkers/laboratory/tests/nodes/correct.js, line for line.

The tests put them into the starter.
"""

from typing import Any

from raft import Message, Node, cancel_timer, save, send, set_timer


def start(node: Node, saved: Any) -> None:
    node["term"] = saved["term"] if saved else 0
    node["votedFor"] = saved["votedFor"] if saved else None
    node["log"] = saved["log"] if saved else []
    node["role"] = "follower"
    node["commitIndex"] = 0
    restart_election_timer()


def on_timer(node: Node, name: str) -> None:
    if name == "election":
        start_election(node)
    else:
        send_heartbeats(node)


def on_command(node: Node, command: int) -> None:
    node["log"].append({"term": node["term"], "command": command})
    persist(node)
    send_heartbeats(node)


def on_message(node: Node, sender: str, message: Message) -> None:
    if message["term"] > node["term"]:
        node["term"] = message["term"]
        node["votedFor"] = None
        become_follower(node)
        persist(node)

    if message["type"] == "RequestVote":
        on_request_vote(node, sender, message)
    elif message["type"] == "RequestVoteReply":
        on_request_vote_reply(node, sender, message)
    elif message["type"] == "AppendEntries":
        on_append_entries(node, sender, message)
    else:
        on_append_entries_reply(node, sender, message)


def become_follower(node: Node) -> None:
    if node["role"] == "leader":
        cancel_timer("heartbeat")
        restart_election_timer()
    node["role"] = "follower"


def start_election(node: Node) -> None:
    node["term"] += 1
    node["role"] = "candidate"
    node["votedFor"] = node["id"]
    node["votes"] = [node["id"]]
    persist(node)
    restart_election_timer()

    for peer in node["peers"]:
        request = {
            "type": "RequestVote",
            "term": node["term"],
            "candidateId": node["id"],
            "lastLogIndex": len(node["log"]),
            "lastLogTerm": term_at(node, len(node["log"])),
        }
        send(peer, request)


def on_request_vote(node: Node, sender: str, request: Message) -> None:
    last_term = term_at(node, len(node["log"]))
    is_up_to_date = request["lastLogTerm"] > last_term or (
        request["lastLogTerm"] == last_term and request["lastLogIndex"] >= len(node["log"])
    )
    is_free = node["votedFor"] is None or node["votedFor"] == sender
    vote_granted = request["term"] == node["term"] and is_free and is_up_to_date

    if vote_granted:
        node["votedFor"] = sender
        persist(node)
        restart_election_timer()
    send(sender, {"type": "RequestVoteReply", "term": node["term"], "voteGranted": vote_granted})


def on_request_vote_reply(node: Node, sender: str, reply: Message) -> None:
    if node["role"] != "candidate" or reply["term"] != node["term"]:
        return
    if not reply["voteGranted"]:
        return

    if sender not in node["votes"]:
        node["votes"].append(sender)
    if is_majority(node, len(node["votes"])):
        become_leader(node)


def become_leader(node: Node) -> None:
    node["role"] = "leader"
    node["nextIndex"] = {}
    node["matchIndex"] = {}
    for peer in node["peers"]:
        node["nextIndex"][peer] = len(node["log"]) + 1
        node["matchIndex"][peer] = 0
    cancel_timer("election")
    send_heartbeats(node)


def send_heartbeats(node: Node) -> None:
    for peer in node["peers"]:
        send_entries(node, peer)
    set_timer("heartbeat", 50, 50)


def send_entries(node: Node, peer: str) -> None:
    prev_log_index = node["nextIndex"][peer] - 1
    request = {
        "type": "AppendEntries",
        "term": node["term"],
        "leaderId": node["id"],
        "prevLogIndex": prev_log_index,
        "prevLogTerm": term_at(node, prev_log_index),
        "entries": node["log"][prev_log_index:],
        "leaderCommit": node["commitIndex"],
    }
    send(peer, request)


def on_append_entries(node: Node, sender: str, request: Message) -> None:
    refusal = {"type": "AppendEntriesReply", "term": node["term"], "success": False}
    if request["term"] < node["term"]:
        return send(sender, refusal)

    become_follower(node)
    restart_election_timer()
    if term_at(node, request["prevLogIndex"]) != request["prevLogTerm"]:
        return send(sender, refusal)

    index = request["prevLogIndex"]
    for entry in request["entries"]:
        index += 1
        if term_at(node, index) != entry["term"]:
            node["log"] = node["log"][: index - 1]
            node["log"].append(entry)
    persist(node)

    node["commitIndex"] = max(node["commitIndex"], min(request["leaderCommit"], index))
    send(sender, {"type": "AppendEntriesReply", "term": node["term"], "success": True, "index": index})


def on_append_entries_reply(node: Node, sender: str, reply: Message) -> None:
    if node["role"] != "leader" or reply["term"] != node["term"]:
        return

    if reply["success"]:
        node["matchIndex"][sender] = max(node["matchIndex"][sender], reply["index"])
        node["nextIndex"][sender] = node["matchIndex"][sender] + 1
        advance_commit_index(node)
    elif node["nextIndex"][sender] > node["matchIndex"][sender] + 1:
        node["nextIndex"][sender] -= 1
        send_entries(node, sender)


def advance_commit_index(node: Node) -> None:
    for index in range(node["commitIndex"] + 1, len(node["log"]) + 1):
        copies = 1 + sum(node["matchIndex"][peer] >= index for peer in node["peers"])
        if is_majority(node, copies) and term_at(node, index) == node["term"]:
            node["commitIndex"] = index


def term_at(node: Node, index: int) -> int | None:
    """Returns 0 for index 0, and None beyond the end of the log."""
    if index == 0:
        return 0
    return node["log"][index - 1]["term"] if index <= len(node["log"]) else None


def is_majority(node: Node, count: int) -> bool:
    return 2 * count > len(node["peers"]) + 1


def restart_election_timer() -> None:
    set_timer("election", 150, 300)


def persist(node: Node) -> None:
    save({"term": node["term"], "votedFor": node["votedFor"], "log": node["log"]})
