version: 1
title: "Two-phase commit with a hasty coordinator"
summary: The coordinator commits after the first vote. Exploring gives the shortest counterexample.
model:
  two_phase_commit:
    managers: 3
    hasty: true
    steps:
      - prepare RM1
      - abort RM2
      - deliver Prepared RM1 TM
      - commit TM
      - deliver Commit TM RM1
