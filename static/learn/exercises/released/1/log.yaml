scenario: transfer
set: ["script=[{at: 10ms, timeout: n1}]", "expect={}"]
student_seeds: [101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111, 112]
may: [crash, restart, isolate, heal]
inputs_max: 2
reach: ["commit of n3 <= 40 and commit of n1 >= 120", "commit of n3 >= 400"]
never: ["no leader and time > 1s"]
end: ["tally.completed = 150"]
