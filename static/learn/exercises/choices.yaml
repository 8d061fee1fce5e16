title:
  en: "Sixteen workers, each task at a random one"
  zh: "十六个工作节点，任务随机分配"
task:
  en: "Tasks choose among sixteen workers at random. Choose another load balancer, and remove two workers without making tasks wait longer."
  zh: "任务随机选择十六个工作节点之一。换一种负载均衡算法，再移除两个工作节点，而不让任务等得更久。"
hints:
  - en: "Change the balancer first, at the start of the run, and take the workers away right after. Random choice with fourteen workers would take more than twice as long as you may."
    zh: "运行一开始就更换负载均衡算法，紧接着移除节点。十四个节点仍用随机选择时，平均周转时间会超过上限的两倍。"
scenario: sixteen-queues
set: ["workload.0.limit=4000", "until=340s", "expect={}"]
student_seeds: [101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111, 112]
may: [set_balance, remove_node]
inputs_max: 3
reach:
  - when: 2 workers removed
    say: {en: "Two workers are out of service", zh: "两个工作节点已移除"}
end:
  - when: all.turnaround.mean < 4
    say: {en: "At the end the mean time in the system is below 4 seconds", zh: "结束时平均周转时间低于 4 秒"}
  - when: tally.completed = 4000
    say: {en: "At the end all 4000 tasks are done", zh: "结束时 4000 个任务全部完成"}
