title:
  en: "A job and a slow node"
  zh: "作业与慢节点"
task:
  en: "This MapReduce job takes more than 3 minutes on 6 nodes. Remove one node so that it is done within 100 s."
  zh: "这个 MapReduce 作业在 6 个节点上要运行 3 分多钟。移除一个节点，使它在 100 秒内完成。"
hints:
  - en: "The reduce tasks wait for the last map task. Which node is still on its first?"
    zh: "reduce 任务要等最后一个 map 任务。哪个节点还在运行它的第一个任务？"
  - en: "Remove w4 within the first 70 s. Its task starts again on another node."
    zh: "在前 70 秒内移除 w4，它的任务会在别的节点上重新运行。"
scenario:
  version: 1
  title: A job and a slow node
  summary: A MapReduce job runs on 6 nodes. One is much slower than the others, and no task gets a second copy.
  seed: 2
  until: 4m
  nodes: [{name: w1}, {name: w2}, {name: w3}, {name: w4, speed: 0.1}, {name: w5}, {name: w6}]
  policies: {binding: late}
  batch:
    jobs:
      - name: count
        stages:
          - {name: map, tasks: 24, service: {uniform: {low: 9s, high: 11s}}}
          - {name: reduce, tasks: 5, service: {uniform: {low: 9s, high: 11s}}}
student_seeds: [101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111, 112]
may: [remove_node]
inputs_max: 1
reach:
  - when: "batch.done = 1 and time <= 100s"
    say: {en: "The job is done within 100 s", zh: "作业在 100 秒内完成"}
