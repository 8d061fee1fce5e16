version: 1
title: Stop first, then start
summary: As in Docker Swarm, each new container is created only after an old one has stopped.
until: 45s
replace_after_stop: true
nodes: [{cpu: 4}]
services:
  - {name: web, replicas: 3, start: 2s, stop: 10s, update: {surge: 0, unavailable: 1}}
script:
  - {at: 5s, update: {service: web, image: v2}}
expect:
  services.web.updated: {min: 3, max: 3}
