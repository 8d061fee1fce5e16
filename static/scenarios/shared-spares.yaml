version: 1
title: Four units share two spares
summary: Four units have to work, two warm spares wait, and one crew repairs. The service is down during each takeover, and when a third unit fails.
seed: 1
until: 365d
nodes:
  - {count: 6}
policies:
  standby: warm
redundancy: {needed: 4, mttf: 100h, repair: 4h}
lanes:
  - "standby=cold"
  - "standby=warm"
  - "standby=hot"
  - "standby=active_active"
expect:
  availability.nines: {min: 1.8, max: 2.3}
  availability.rpo: 5
