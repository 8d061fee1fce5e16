version: 2
scenario: starvation
set: ["expect={}"]
may: [set_queue]
inputs_max: 1
end:
  - when: classes.patient.wait.max < 90
  - when: classes.urgent.wait.max < 60
  - when: classes.urgent.wait.mean < 22.3
