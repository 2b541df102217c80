# The faults of the quorum store; `at` refers to plan.yaml. FaultCatalog describes the format.
- name: store-node-down
  on: store
  at: store
  mapped: true
  needs: second
  description: one node is down
  command: chaos node crash --nodes 1${ofRole}
  settles: true
- name: store-quorum-loss
  on: store
  at: store
  mapped: true
  description: a majority of the nodes is down
  command: chaos node crash --nodes majority${ofRole}
  settles: true
  hurtsUsers: true
  incident:
    on: store-majority
    command: chaos node crash --nodes ${nodes}
    story: The machines ${nodes} lost their power, so too few replicas answered.
    check: promql 'up == 0'
    repair: escalate datacenter --node ${nodes} --evidence 'ssh and ping get no answer'
- name: store-partition
  on: store
  at: store
  description: a minority of the nodes cannot reach the others
  command: chaos network partition --nodes minority${ofRole}
  settles: true
- name: store-slow-disk
  on: store
  at: store
  mapped: true
  description: fsync takes 400ms on a majority of the nodes
  command: chaos node disk --fault slow --latency 400ms --nodes majority${ofRole}
- name: store-packet-loss
  on: store
  at: store
  description: 20% packet loss on the links of a minority of the nodes
  command: chaos network loss --probability 20% --nodes minority${ofRole}
- name: store-byzantine
  on: store
  at: store
  description: one node falsifies half of its responses
  command: chaos node lie --probability 50% --nodes 1${ofRole}
- name: store-compaction-throttled
  on: store
  at: store
  description: compaction is throttled to 16 B/s on one node
  command: chaos store throttle-compaction --throughput 16B --nodes 1${ofRole}
- name: store-compaction-disabled
  on: store
  at: store
  description: automatic compaction is off on one node
  command: chaos store disable-compaction --nodes 1${ofRole}
- name: store-version-skew
  on: store
  at: store
  description: a rollout stops halfway
  command: chaos deploy --version mixed
  once: true
- name: store-targets-vanished
  on: system
  at: system
  risk: alerts lose their data
  description: service discovery loses all targets of the job
  command: chaos scrape drop --job store
  settles: true
  aims: [{ job: store, when: absent }]
