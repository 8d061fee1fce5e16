title:
  en: "Twice"
  zh: "跑了两遍"
task:
  en: "Make one task run to its end twice."
  zh: "让同一个任务完整地运行两遍。"
hints:
  - en: "The leader cannot tell a silent worker from a dead one."
    zh: "领导者分不清工作节点是失联了还是宕机了。"
  - en: "Isolate the worker while it runs the task, and then let time go on."
    zh: "趁工作节点正在运行任务时隔离它，再让时间继续。"
scenario:
  version: 1
  title: Twice
  until: 2m
  seed: 1
  control:
    raft:
      nodes: 3
      election_timeout_min: 10m
      election_timeout_max: 20m
      heartbeat: 800ms
      pre_vote: false
      check_quorum: false
      leader_stickiness: false
      pipelining: false
  network: {latency: {fixed: 50ms}}
  nodes: [{count: 2, cpu: 1}]
  # This source never starts. It defines the task that the player sends.
  workload: [{class: web, arrivals: {deterministic: {every: 4s}}, service: {fixed: 5s}, start: 1h}]
  policies: {detect: {heartbeat: 500ms, timeout: 2s}}
  script: [{at: 10ms, timeout: n1}]
at: 2s
may: [submit, crash, pause, resume, isolate]
inputs_max: 20
par: 2
wait: [running on w1 >= 1 and running on w2 >= 1]
reach:
  - when: task T1 running
    say: {en: "A worker runs the task", zh: "一个工作节点运行任务"}
  - when: running on w1 >= 1 and running on w2 >= 1
    say: {en: "Two workers have it at once", zh: "两个工作节点同时持有它"}
  - when: finished on w1 >= 1 and finished on w2 >= 1
    say: {en: "Both finish it", zh: "两个工作节点都运行完毕"}
never:
  - when: tally.arrived >= 2
    say: {en: "Only one task is sent", zh: "只发送一个任务"}
ending:
  do: [{heal: all}]
  say:
    en: "The log counts only one of the two attempts. But both ran, so a task must be safe to repeat."
    zh: "日志只认可两次尝试中的一次。但两次都确实运行了，所以任务必须可以安全地重复执行。"
