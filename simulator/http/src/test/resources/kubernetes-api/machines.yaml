# Machines that appear as pods. The faults begin after a minute.
name: machines
duration: 10m
topology:
  nodes: [{ role: store, count: 2 }, { role: etcd }, { role: mysql }, { role: postgres }, { role: service, service: web, count: 3 }]
store: { like: cassandra }
services: { graph: [{ name: web }] }
timeline:
  - { at: 70s, fault: chaos service release --service web --version v2.2.0 }
  - { at: 70s, fault: chaos node crash --kind power --nodes store-1 }
  - { at: 2m, fault: chaos host memory-leak --process server --rate 500MiB/s --nodes web-0 }
  - { at: 3m, fault: chaos node crash --nodes mysql-0 }
