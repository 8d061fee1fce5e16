version: 1
title: Callers hang up before a container is free
until: 10min
nodes:
  - {count: 2, cpu: 2}
services:
  - {name: agents, image: {name: agent}, replicas: 3, requests: {cpu: 1}}
workload:
  - class: calls
    served_by: agents
    arrivals: {poisson: {rate: 900/h}}
    service: {exponential: {mean: 10s}}
    patience: {exponential: {mean: 20s}}
policies: {balance: least_connections}
