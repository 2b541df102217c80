# The faults of etcd; `at` refers to plan.yaml. FaultCatalog describes the format.
- name: etcd-member-down
  on: etcd
  at: etcd
  mapped: true
  needs: second
  description: one member is down
  command: chaos node crash --nodes follower${ofRole}
  settles: true
- name: etcd-quorum-loss
  on: etcd
  at: etcd
  mapped: true
  description: a majority of the members is down
  command: chaos node crash --nodes majority${ofRole}
  settles: true
  hurtsUsers: true
  incident:
    on: etcd-majority
    command: chaos node crash --kind kill --nodes ${nodes}
    story: etcd was killed on ${nodes}, which left the cluster without a quorum. Their data was intact.
    check: promql 'up == 0'
    repair: for node in ${hosts}; do ssh $node sudo systemctl start --no-block etcd; done
- name: etcd-partition
  on: etcd
  at: etcd
  description: a minority of the members cannot reach the others
  command: chaos network partition --nodes minority${ofRole}
  settles: true
- name: etcd-leader-flapping
  on: etcd
  at: etcd
  description: the leader freezes for 5s every minute
  command: chaos node pause --nodes leader${ofRole} --duration 5s
  every: 1m
- family: etcd-disk
  on: etcd
  at: etcd
  sizes:
    - name: etcd-slow-disk
      description: fsync takes 400ms on one follower
      command: chaos node disk --fault slow --latency 400ms --nodes follower${ofRole}
    - name: etcd-very-slow-disk
      description: fsync takes 1.5s on one follower
      command: chaos node disk --fault slow --latency 1500ms --nodes follower${ofRole}
- name: etcd-peer-latency
  on: etcd
  at: etcd
  description: 200ms of latency on the peer links of one follower
  command: chaos network delay --latency 200ms --nodes follower${ofRole} --peers role:etcd
  settles: true
- name: etcd-packet-loss
  on: etcd
  at: etcd
  description: 20% packet loss on the links of one follower
  command: chaos network loss --probability 20% --nodes follower${ofRole}
- name: etcd-runaway-writer
  on: etcd
  at: etcd
  mapped: true
  description: a client writes large values until the database is full
  command: chaos etcd runaway-writer --rate 1MiB
  hurtsUsers: true
- name: etcd-watch-storm
  on: etcd
  at: etcd
  description: 50,000 more watchers connect
  command: chaos etcd watchers --count 50000
- name: etcd-certificate-expired
  on: etcd
  at: etcd
  description: the certificate of one follower expires
  command: chaos etcd expire-certificate --nodes follower${ofRole}
- name: etcd-data-lost
  on: etcd
  at: etcd
  description: one follower loses its data directory
  command: chaos etcd lose-data --nodes follower${ofRole}
  once: true
- name: etcd-targets-vanished
  on: system
  at: system
  risk: alerts lose their data
  description: service discovery loses all targets of the job
  command: chaos scrape drop --job etcd
  settles: true
  aims: [{ job: etcd, when: absent }]
