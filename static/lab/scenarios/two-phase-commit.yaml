version: 1
title: "Two-phase commit"
summary: A coordinator and five resource managers have 8,832 states. Explore them all, and in none has one manager committed and another aborted.
model:
  two_phase_commit:
    managers: 5
