version: 1
title: Clients that think
summary: Twelve clients each wait for their answer and think before they ask again. They cannot overload the server, and without retries every error reaches them.
seed: 1
until: 40s
nodes:
  - {count: 1}
workload:
  - class: users
    clients: 12
    think: {exponential: {mean: 1s}}
    service: {exponential: {mean: 100ms}}
policies:
  retry: none
errors: {rate: 0.1}
lanes:
  - "as-is"
  - "retry=fixed"
expect:
  clients.goodput: {min: 6.7, max: 8.3}
  clients.amplification: 1
