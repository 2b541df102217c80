topology:
  nodes:
    - { role: service, service: api-gw, count: 3 }
services:
  graph:
    - { name: api-gw }
