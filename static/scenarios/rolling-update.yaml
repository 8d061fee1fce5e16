version: 1
title: Rolling update, and its leader crashes
summary: "Ten containers get a new image: at most 13 are starting or running at a time, and at least eight are ready. During the update the leader of the control plane crashes, and the next one goes on where it stopped. Later a broken image is rolled out: its containers never become ready, so the old ones stay, until the update is rolled back."
seed: 4
until: 100s
control: {raft: {nodes: 3}}
nodes:
  - {name: node, count: 5, cpu: 4}
network: {latency: {fixed: 5ms}, bandwidth: 100}
policies: {detect: {heartbeat: 500ms, timeout: 2s}}
services:
  - {name: web, image: {name: "web:1", size: 100}, replicas: 10, requests: {cpu: 1}, start: 2s, stop: 1s,
     health: {interval: 2s, timeout: 1s}}
script:
  - {at: 10s, update: {service: web, image: {name: "web:2", size: 100}}}
  - {at: 14s, crash: leader}
  - {at: 30s, restart: n3}
  - {at: 45s, update: {service: web, image: {name: "web:3", size: 100}, fails: {after: {fixed: 1s}}}}
  - {at: 75s, update: {service: web, image: {name: "web:2", size: 100}}}
expect:
  services.web.ready: {min: 10}
  services.web.updated: {min: 10}
  services.web.containers: {max: 10}
  control.offices: {min: 2}
