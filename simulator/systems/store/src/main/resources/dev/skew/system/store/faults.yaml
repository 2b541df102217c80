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
  totalLoss: true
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
  phrases:
    - kind: fault
      topic: lie
      scope: server
      command: chaos node lie --probability {percent:50%} --nodes {nodes}
      priority: 220
      rank: 100
      match:
        - return*|serv* ~ corrupt*|garbage|wrong|bogus data|values|rows|responses
        - silent data? corruption
        - bit flip*|rot

- defines: chaos store throttle-compaction
  name: store-compaction-throttled
  on: store
  at: store
  description: compaction is throttled to 16 B/s on one node
  command: chaos store throttle-compaction --throughput 16B --nodes 1${ofRole}
  drill: [compaction-backlog]
  cause: [compaction-throttled]
  classes:
    - label: compaction-backlog
      order: 145
      description: compaction cannot keep up with writes
      aliases: [compaction, sstables]
      alerts: [StoreCompactionBacklog, StoreReadAmplification, LatencyHigh]
      hint: compare SSTable counts across nodes (promql cassandra_table_livesstablecount)
      repair: >-
        turn compaction on at full speed (nodetool -h {node} enableautocompaction; nodetool -h {node} setcompactionthroughput 64)
    - label: compaction-throttled
      refines: compaction-backlog
      description: the throughput of compaction is set too low
      repair: restore the throughput (nodetool -h {node} setcompactionthroughput 64)
  phrases:
    - kind: fault
      topic: compaction
      scope: server
      command: chaos store throttle-compaction --throughput {assumed:1KiB} --nodes {nodes}
      priority: 220
      rank: 90
      match: [throttl* ~ compaction*, compaction* ~ throttled, compaction* ~ falls|fell|falling behind]

- defines: chaos store disable-compaction
  name: store-compaction-disabled
  on: store
  at: store
  description: automatic compaction is off on one node
  command: chaos store disable-compaction --nodes 1${ofRole}
  drill: [compaction-backlog]
  cause: [compaction-disabled]
  classes:
    - label: compaction-disabled
      refines: compaction-backlog
      description: automatic compaction is turned off
      repair: turn compaction on (nodetool -h {node} enableautocompaction)
  phrases:
    - kind: fault
      topic: compaction
      scope: server
      command: chaos store disable-compaction --nodes {nodes}
      priority: 220
      rank: 80
      match:
        - disableautocompaction
        - disabl* auto|automatic? compaction*|autocompaction
        - compaction*|autocompaction ~ disabled

- defines: chaos deploy
  name: store-version-skew
  on: store
  at: store
  description: a rollout stops halfway
  command: chaos deploy --version mixed
  once: true
  drill: [mixed-versions]
  phrases:
    - kind: fault
      topic: version
      scope: server
      command: chaos deploy --version mixed
      priority: 320
      match: [mixed versions|version, version skew, upgrade|rollout ~ stalls|stalled|halfway|stuck]
    - kind: fault
      topic: version
      scope: server
      command: chaos deploy --version {assumed:v2.2.0}
      priority: 320
      match: [rolling upgrade, upgrad* cassandra|scylla]

- name: store-targets-vanished
  on: system
  at: system
  risk: alerts lose their data
  description: service discovery loses all targets of the job
  command: chaos scrape drop --job store
  settles: true
  aims: [{ job: store, when: absent }]
