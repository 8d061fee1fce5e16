scenario: sixteen-queues
set: ["workload.0.limit=4000", "until=340s", "expect={}"]
student_seeds: [101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111, 112]
may: [set_balance, remove_node]
inputs_max: 3
reach: ["2 workers removed"]
end: ["all.turnaround.mean < 4", "tally.completed = 4000"]
