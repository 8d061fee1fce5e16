# Each sentence must be true whatever the reader has done before it. web/view/src/story/tests/opening.rs checks that.
version: 1
title:
  en: How Raft works
  zh: Raft 是怎样工作的
scenario: raft-sandbox
set: [workload.0.start=1h, "expect={}"]
plain: true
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
      en: "{candidate}’s timer runs out, so it asks the others for their votes."
      zh: "{candidate} 的计时器一走完，它就请大家给自己投票。"
  - when: commit of leader >= 1
    show: [roles]
    point: leader
    say:
      en: A majority votes for {leader}, so it leads.
      zh: 多数计算机把票投给 {leader}，它就成为领导者。
  - do: {submit: {class: web, work: 10s}}
    after: 75ms
    show: [clients, gateway]
    say:
      en: A client sends a task to the gateway, which passes it on to {leader}.
      zh: 客户端把任务发给网关，网关再转交给 {leader}。
  - show: [logs]
    point: task
    say:
      en: Each computer keeps a log, and {leader} writes task {task} in its own first.
      zh: 每台计算机都有一份日志，{leader} 先把任务 {task} 写进自己的那份。
  - when: task T1 waiting or task T1 running or task T1 finished
    show: [commit]
    point: T1
    say:
      en: Once a majority has stored a copy of T1, it is committed.
      zh: 等到多数计算机都存下 T1，它就算提交了。
  - when: task T1 running and no worker paused
    show: [workers]
    point: leader
    ask: {crash: leader}
    say:
      en: Only then does a worker run T1. But what if you crash the leader, {leader}?
      zh: 提交之后，工作节点才运行 T1。要是你让领导者 {leader} 宕机呢？
  - when: on commit
    show: [all]
    point: T1
    say:
      en: "A timer runs out again, {leader} wins a new term as leader, and T1 is still in its log."
      zh: 计时器再次走完，{leader} 当选，开始新的任期，而 T1 仍在它的日志里。
