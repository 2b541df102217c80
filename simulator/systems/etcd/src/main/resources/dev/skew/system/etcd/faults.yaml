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
  totalLoss: true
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

- defines: chaos etcd runaway-writer
  name: etcd-runaway-writer
  on: etcd
  at: etcd
  mapped: true
  description: a client writes large values until the database is full
  command: chaos etcd runaway-writer --rate 1MiB
  hurtsUsers: true
  drill: [etcd-quota, overload]
  classes:
    - label: etcd-quota
      order: 141
      description: the database of etcd has reached its quota
      aliases: [nospace, quota, runaway-writer]
      alerts: [EtcdDatabaseNearQuota, EtcdWritesRejected]
      hint: compare the database size with the quota (etcdctl endpoint status, etcdctl alarm list)
      repair: >-
        stop the writer (kubectl scale deployment NAME --replicas=0), then compact, defragment and disarm the alarm, as runbook
        etcd-quota shows
  phrases:
    - kind: fault
      topic: quota
      scope: server
      command: chaos etcd runaway-writer --rate {assumed:4MiB}
      priority: 200
      rank: 160
      match:
        - runaway writer|client|controller|operator
        - database space exceeded
        - etcd|backend|space ~ quota ~ exceeded|reached|hit|full
        - exceed*|hit|hits|reach* ~ backend|space quota
        - nospace

- defines: chaos etcd watchers
  name: etcd-watch-storm
  on: etcd
  at: etcd
  description: 50,000 more watchers connect
  command: chaos etcd watchers --count 50000
  drill: [overload]
  cause: [watchers]
  classes:
    - label: watchers
      refines: overload
      description: a client opens too many watches on an etcd member
      repair: find the client (kubectl get deployments), and stop it (kubectl scale deployment NAME --replicas=0)
  phrases:
    - kind: fault
      topic: watchers
      scope: server
      command: chaos etcd watchers --count {count:1000} --nodes {all}
      priority: 200
      rank: 170
      match:
        - watch storm
        - NUMBER new? watchers
        - flood|thousands of watchers|watches

- defines: chaos etcd expire-certificate
  name: etcd-certificate-expired
  on: etcd
  at: etcd
  description: the certificate of one follower expires
  command: chaos etcd expire-certificate --nodes follower${ofRole}
  drill: [certificate]
  phrases:
    - kind: fault
      topic: certificate
      scope: server
      command: chaos etcd expire-certificate --nodes {all}
      priority: 200
      rank: 140
      match: [cert* ~ expire|expires|expired, expired ~ cert*]
    - kind: action
      topic: renew-certificate
      ends: [certificate]
      priority: 200
      rank: 130
      match:
        - renew*|rotat*|reissu*|replac* ~ cert*
        - cert* ~ renewed|rotated|reissued|replaced
        - new cert*
        - regenerat* ~ cert*
        - cert* ~ regenerated

- defines: chaos etcd lose-data
  name: etcd-data-lost
  on: etcd
  at: etcd
  description: one follower loses its data directory
  command: chaos etcd lose-data --nodes follower${ofRole}
  once: true
  drill: [lost-data, crash]
  classes:
    - label: lost-data
      order: 142
      description: a member has lost its data directory
      aliases: [data-loss, data-directory]
      alerts: [MemberWithoutLeader]
      hint: read the log of the member that does not start (kubectl logs)
      repair: remove the member and add it again, as runbook member-down shows. Without a quorum, follow runbook quorum-loss
  phrases:
    - kind: fault
      topic: data-loss
      scope: server
      command: chaos etcd lose-data --nodes {nodes}
      priority: 200
      rank: 150
      match:
        - data directory|dir ~ lost|wiped|deleted|erased|corrupt*
        - lost|loses|wiped|deleted|erased ~ data directory|dir
        - rm rf ~ data directory|dir

- name: etcd-targets-vanished
  on: system
  at: system
  risk: alerts lose their data
  description: service discovery loses all targets of the job
  command: chaos scrape drop --job etcd
  settles: true
  aims: [{ job: etcd, when: absent }]

# Types that the plan of this file does not run.
- defines: chaos etcd configure
  drill: []
  classes:
    - label: low-quota
      refines: etcd-quota
      description: the quota of an etcd member is too low for its data
      repair: >-
        look up the quota of the peers (promql etcd_server_quota_backend_bytes), give it to the member
        (ssh {node} "sudo sed -i '/QUOTA_BACKEND_BYTES/s/=.*/=SIZE/' /etc/default/etcd; sudo systemctl restart etcd"), and clear
        the alarm (etcdctl alarm disarm)
  phrases: []

- defines: chaos etcd chown
  drill: [crash]
  cause: [permissions]
  classes:
    - label: permissions
      refines: crash
      description: a server may not open its own files
      repair: >-
        return the files to the server and start it
        (ssh {node} 'sudo chown -R etcd:etcd /var/lib/etcd; sudo systemctl start etcd')
  phrases: []
