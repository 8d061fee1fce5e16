scenario: leader-crash
set: ["script=[]", "expect={}"]
student_seeds: [104, 110, 117, 122, 124, 127, 130, 132, 133, 139, 142, 147]
may: [crash, restart, pause, resume]
inputs_max: 4
reach: ["tally.requeued >= 1", "tally.fenced >= 1", "no leader and time > 1s", "exactly 1 leader"]
end: ["tally.completed = tally.arrived", "tally.arrived >= 94"]
