scenario: packing-worst-fit
set: ["expect={}"]
student_seeds: [109, 113, 114, 121, 122, 127, 130, 151, 157, 158, 159, 161]
may: [set_place]
inputs_max: 1
end: ["classes.whole.wait.mean < 0.5"]
