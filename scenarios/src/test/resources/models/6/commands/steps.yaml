name: steps
duration: 2m
topology:
  nodes:
    - { role: kubernetes, count: 2 }
    - { role: service, service: seats }
    - { role: postgres }
    - { role: client }
services:
  graph:
    - { name: desk, endpoints: [{ name: POST /tickets, calls: [seats, postgres] }] }
    - { name: seats, endpoints: [{ name: GET /seats }] }
  edges: [{ from: desk, to: postgres, pool: { size: 3, wait: 500ms }, idleTimeout: 0s }]
kubernetes:
  objects:
    - { kind: Deployment, metadata: { name: desk }, spec: { replicas: 2, template: { spec: { containers: [{}] } } } }
workloads:
  - { name: buyers, target: services, start: 15s, open: { rate: 2/s } }
timeline:
  - { id: crash, at: 20s, role: fault, command: chaos node crash --kind kill --nodes seats-0 }
  - { id: down, after: crash, when: { metric: up == 0, for: 10s }, role: observation }
  - { id: repair, after: down, delay: 5s, role: response, command: chaos end --id crash }
  - { id: slow, at: 65s, command: chaos service slow --service desk --factor 5 --waiting }
