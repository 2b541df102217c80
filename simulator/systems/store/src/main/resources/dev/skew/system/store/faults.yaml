# The faults of the plan `store` of skew tune. FaultCatalog describes the format.
- name: store-node-down
  description: one of five nodes is down
  command: chaos node crash --nodes 1
- name: store-quorum-loss
  description: three of five nodes are down
  command: chaos node crash --nodes majority
  hurtsUsers: true
  incident:
    on: store-majority
    story: The machines ${nodes} lost their power, so too few replicas answered.
    check: promql 'up == 0'
    repair: escalate datacenter --node ${nodes} --evidence 'ssh and ping get no answer'
- name: store-partition
  description: two nodes cannot reach the other three
  command: chaos network partition --nodes minority
- name: store-slow-disk
  description: fsync takes 400ms on three nodes
  command: chaos node disk --fault slow --latency 400ms --nodes majority
- name: store-packet-loss
  description: 20% packet loss on the links of two nodes
  command: chaos network loss --probability 20% --nodes minority
- name: store-byzantine
  description: one node falsifies half of its responses
  command: chaos node lie --probability 50% --nodes 1
- name: store-compaction-throttled
  description: compaction is throttled to 16 B/s on one node
  command: chaos store throttle-compaction --throughput 16B --nodes 1
- name: store-compaction-disabled
  description: automatic compaction is off on one node
  command: chaos store disable-compaction --nodes 1
- name: store-version-skew
  description: a rollout stops halfway
  command: chaos deploy --version mixed
  once: true
- name: store-targets-vanished
  description: service discovery loses all targets of the job
  command: chaos scrape drop --job store
  aims: [{ job: store, when: absent }]
