scenario: first-election
set: ["until=6s", "expect={}"]
student_seeds: [103, 109, 110, 114, 115, 119, 120, 121, 122, 127, 130, 131]
may: [timeout, crash, restart]
inputs_max: 4
reach: ["two candidates", "no leader and term of n5 >= 2", "exactly 1 leader and no candidate"]
end: ["control.term = 3", "control.offices = 2"]
