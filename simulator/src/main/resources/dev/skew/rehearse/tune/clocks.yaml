topology:
  nodes:
    - { role: service, service: api-gw, count: 3 }
services:
  graph:
    - { name: api-gw }
clocks:
  default:
    ntp: { minPoll: 64s, maxPoll: 64s }
