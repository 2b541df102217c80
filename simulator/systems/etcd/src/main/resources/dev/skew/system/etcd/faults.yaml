# The faults of the plan `etcd` of skew tune. FaultCatalog describes the format.
- name: etcd-member-down
  description: one of five members is down
  command: chaos node crash --nodes follower
- name: etcd-quorum-loss
  description: three of five members are down
  command: chaos node crash --nodes majority
  hurtsUsers: true
  incident:
    on: etcd-majority
    command: chaos node crash --kind kill --nodes ${nodes}
    story: etcd was killed on ${nodes}, which left the cluster without a quorum. Their data was intact.
    check: promql 'up == 0'
    repair: for node in ${hosts}; do ssh $node sudo systemctl start --no-block etcd; done
- name: etcd-partition
  description: two members cannot reach the other three
  command: chaos network partition --nodes minority
- name: etcd-leader-flapping
  description: the leader freezes for 5s every minute
  command: chaos node pause --nodes leader --duration 5s
  every: 1m
- family: etcd-disk
  sizes:
    - name: etcd-slow-disk
      description: fsync takes 400ms on one follower
      command: chaos node disk --fault slow --latency 400ms --nodes follower
    - name: etcd-very-slow-disk
      description: fsync takes 1.5s on one follower
      command: chaos node disk --fault slow --latency 1500ms --nodes follower
- name: etcd-peer-latency
  description: 200ms of latency on the peer links of one follower
  command: chaos network delay --latency 200ms --nodes follower --peers role:etcd
- name: etcd-packet-loss
  description: 20% packet loss on the links of one follower
  command: chaos network loss --probability 20% --nodes follower
- name: etcd-runaway-writer
  description: a client writes large values until the database is full
  command: chaos etcd runaway-writer --rate 1MiB
  hurtsUsers: true
- name: etcd-watch-storm
  description: 50,000 more watchers connect
  command: chaos etcd watchers --count 50000
- name: etcd-certificate-expired
  description: the certificate of one follower expires
  command: chaos etcd expire-certificate --nodes follower
- name: etcd-data-lost
  description: one follower loses its data directory
  command: chaos etcd lose-data --nodes follower
  once: true
- name: etcd-targets-vanished
  description: service discovery loses all targets of the job
  command: chaos scrape drop --job etcd
  aims: [{ job: etcd, when: absent }]
