version: 1
title: Update strategies
summary: The database is updated one replica at a time in order, and the web service without losing a ready replica.
until: 2m
nodes: [{count: 2, cpu: 4}]
services:
  - {name: database, image: "db:1", replicas: 3, ordered: true, start: 5s, readiness: {interval: 5s}}
  - name: web
    image: "web:1"
    replicas: 4
    update: {surge: 2, unavailable: 0}
script:
  - {at: 30s, update: {service: database, image: "db:2"}}
  - {at: 30s, update: {service: web, image: "web:2"}}
expect:
  services.database.updated: 3
  services.web.updated: 4
