# Each sentence must be true whatever the reader has done before it. web/view/src/story/tests/opening.rs checks that.
version: 1
title:
  en: How Raft works
  zh: Raft 是怎样工作的
scenario: raft-sandbox
set: [workload.0.start=1h, "expect={}"]
steps:
  - show: [nodes]
    say:
      en: These five computers must agree on which tasks to run.
      zh: 这五台计算机必须就“运行哪些任务”达成一致。
  - after: 1s
    show: [timers]
    say:
      en: A computer waits to hear from a leader, but only until its timer runs out.
      zh: 计算机在等领导者的消息，可计时器一走完，它就不再等了。
  - when: 1 candidate
    after: 20ms
    show: [messages, votes]
    point: candidate
    say:
      en: "{candidate}’s timer ran out, so it asks the others for their votes."
      zh: "{candidate} 的计时器走完了，于是它请大家给自己投票。"
  - when: commit of leader >= 1
    show: [roles]
    point: leader
    say:
      en: A majority voted for {leader}, so it leads.
      zh: 多数计算机把票投给了 {leader}，它成了领导者。
  - do: {submit: {class: web, work: 10s}}
    show: [clients, gateway, logs]
    point: task
    say:
      en: A client has sent task {task}, and {leader} has written it in its log.
      zh: 客户端发来任务 {task}，{leader} 把它写进了自己的日志。
  - when: task T1 waiting or task T1 running or task T1 finished
    show: [commit]
    point: T1
    say:
      en: A majority has stored T1, so it is committed.
      zh: 多数计算机都存下了 T1，它就算提交了。
  - when: task T1 running and no worker paused
    show: [workers]
    point: leader
    ask: {crash: leader}
    say:
      en: A worker now runs T1. But what if you crash the leader, {leader}?
      zh: 工作节点开始运行 T1。要是你让领导者 {leader} 宕机呢？
  - when: on commit
    show: [all]
    point: T1
    say:
      en: "{leader} has won a new election, which starts a new term, and T1 is still in its log."
      zh: "{leader} 赢得了新一轮选举，新的任期由此开始，而 T1 仍在它的日志里。"
