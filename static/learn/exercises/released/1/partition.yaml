scenario: partition
set: ["script=[{at: 10ms, timeout: n1}]", "expect={}"]
student_seeds: [101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111, 112]
may: [partition, isolate, heal, pause, resume]
inputs_max: 2
reach: ["two leaders", "exactly 1 leader"]
end: ["tally.completed = 150", "control.broken = 0"]
