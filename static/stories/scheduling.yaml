# web/view/src/story/tests/scheduling.rs checks each sentence against the run.
version: 1
title:
  en: How scheduling works
  zh: 调度是怎样工作的
scenario: scheduling-sandbox
set: [seed=114, workload.0.start=2s, "expect={}"]
exact: true
steps:
  - do: [{drain: w2}, {drain: w3}, {drain: w4}, {submit: {class: tasks, work: 4s}}]
    after: 2s
    show: [workers]
    point: w1
    say:
      en: A worker runs one task at a time, and the bar is the work that is left.
      zh: 工作节点一次运行一个任务，横条的长度就是剩下的工作量。
  - after: 4s
    point: w1
    say:
      en: Tasks arrive faster than it can finish them, so they wait in a queue.
      zh: 任务来得比它做得快，只好排队等待。
  - do: [{uncordon: w2}, {uncordon: w3}, {uncordon: w4}]
    after: 4500ms
    show: [gateway]
    say:
      en: With four workers, a balancer deals the tasks out in turn, and the queue drains.
      zh: 有了四个工作节点，负载均衡器轮流给它们分派任务，队列很快就排空了。
  - do: {at: 500ms, submit: {class: tasks, work: 10s}}
    after: 5500ms
    point: w3
    ask: {set_balance: least_connections}
    button:
      en: Make the balancer look
      zh: 让均衡器先看再分
    say:
      en: But this “round robin” is blind, so two tasks end up behind a long one while w2 is idle.
      zh: 可是这种“轮询”不看队列：两个任务会堵在一个长任务后面，w2 却闲着。
  - after: 3500ms
    point: w3
    say:
      en: Least connections picks the worker with the fewest tasks, so new ones avoid w3.
      zh: 最少连接挑选任务最少的节点，于是新任务都会避开 w3。
  - after: 8500ms
    show: [all]
    point: w2
    ask: {crash: w2}
    button:
      en: Crash w2
      zh: 让 w2 宕机
    say:
      en: The grey run keeps round robin. Its tasks go on to wait 58 s in all, against 19 s here.
      zh: 灰色对照仍用轮询。这样下去，它的任务总共要等 58 秒，这边只要等 19 秒。
  - after: 2s
    point: w2
    say:
      en: w2 goes silent, so the balancer gives both of its tasks to other workers.
      zh: w2 没了音讯，负载均衡器就把它的两个任务交给别的节点。
  - say:
      en: Only the balancer knew which tasks w2 had, so what if the balancer dies?
      zh: 只有负载均衡器知道 w2 上有哪些任务。要是均衡器自己宕机了呢？
    button:
      en: Try to beat the scheduler
      zh: 试试胜过调度器
