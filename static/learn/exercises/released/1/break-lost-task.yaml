# After a second change of leader, the lost entry could be a leader's no-op instead of a task.
title:
  en: "The lost task"
  zh: "丢失的任务"
task:
  en: "Make the cluster forget a task that it has committed."
  zh: "让集群忘掉一个已经提交的任务。"
rule:
  en: "Nodes refuse to vote for an outdated log."
  zh: "节点不给日志过时的候选人投票。"
hints:
  - en: "A node that is down misses new entries."
    zh: "宕机的节点会错过新条目。"
  - en: "Let it stand for election before the leader repairs its log."
    zh: "趁领导者还没修复它的日志，让它参加选举。"
scenario:
  version: 1
  title: The lost task
  until: 2m
  seed: 1
  control:
    raft:
      nodes: 5
      election_timeout_min: 10m
      election_timeout_max: 20m
      heartbeat: 800ms
      pre_vote: false
      check_quorum: false
      leader_stickiness: false
      pipelining: false
      mistake: any_log
  network: {latency: {fixed: 50ms}}
  nodes: [{count: 2, cpu: 1}]
  # This source never starts. It defines the task that the player sends.
  workload: [{class: web, arrivals: {deterministic: {every: 4s}}, service: {fixed: 5m}, start: 1h}]
  policies: {detect: {heartbeat: 5s, timeout: 60s}}
  script: [{at: 10ms, timeout: n1}]
at: 2s
may: [crash, restart, timeout, submit]
inputs_max: 20
par: 4
wait: [on restart]
reach:
  - when: task T1 running
    say: {en: "A task is committed", zh: "一个任务被提交"}
  - when: on violation
    say: {en: "A node without the task wins", zh: "没有这个任务的节点当选"}
  - when: on overwrite
    say: {en: "The task is erased", zh: "任务被擦掉"}
never:
  - when: term of leader >= 3 and control.leaders_elected >= 3
    say: {en: "The leader changes only once", zh: "领导者只更换一次"}
ending:
  set: [control.raft.mistake=none]
  say:
    en: "A winner needs a majority, and every majority includes a node that holds the task. This is Raft’s election restriction."
    zh: "当选需要多数派，而每个多数派里都有保存着这个任务的节点。这就是 Raft 的选举限制。"
