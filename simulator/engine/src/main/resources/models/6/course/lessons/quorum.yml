lesson: quorum
title: Quorum writes under a partition
summary: Cut a cluster in two, write to both sides, and learn what a timeout means.
system: five-members.yaml
drill: no-leader

steps:
  - title: Write a value
    view: cluster
    text: |
      The leader, etcd-0, copies each write to its followers. It confirms the write once a quorum has
      stored it: a majority, here three of five. The write is then *committed*.

      ```sh
      etcdctl put color green
      ```
    run: etcdctl put color green
    explain: '`etcdctl` is the client of etcd. `put` stores a value under a key, and `get` reads it.'
    done: { did: chaos etcd put --key color --value green, printed: OK }
    then: In the browser, each log now has `green` in a filled box. **Writes** shows the copies, and the moment at which the third one made a quorum.

  - title: Predict
    view: cluster
    text: In a partition, all servers keep running, but some cannot reach the others. You will cut off the leader together with one follower. That leaves two members on one side, and three on the other. In the browser, "2 of 5" will mark the side with two of the five members.
    ask: Which side will be able to commit writes?
    choices:
      - { wrong: 'The two, because they have the leader.', why: 'A leader needs three copies to commit, and it can make only two.' }
      - { wrong: Both sides., why: The sides could then store different values for one key. The quorum exists to prevent that. }
      - { right: 'The three, after an election.', why: 'Three of five can both elect a leader and commit, and only one side can ever have three.' }

  - title: Cut the network
    view: cluster
    text: |
      Cut it, and write to etcd-0 at once, while it still believes that it leads. Then type `wait`.

      ```sh
      chaos network partition --nodes etcd-0,etcd-4; etcdctl --endpoints etcd-0:2379 put color red
      ```
    run: chaos network partition --nodes etcd-0,etcd-4; etcdctl --endpoints etcd-0:2379 put color red
    explain: The two members can still reach each other and their clients, but not the other three. `--endpoints` chooses the member that the client talks to.
    done:
      did: chaos network partition
      printed: deadline exceeded
      promql: count(etcd_server_has_leader{instance=~"etcd-[04].*"} == 0) == 2
    then: The three have elected a new leader. etcd-0 no longer heard from a majority, so it stepped down. Your write got no answer.

  - title: Ask the two
    view: cluster
    text: |
      The write of `red` timed out. It reached only the logs of the two, where the browser shows it in a
      dashed box. Ask the former leader what it has applied:

      ```sh
      etcdctl --endpoints etcd-0:2379 get color --consistency s
      ```
    run: etcdctl --endpoints etcd-0:2379 get color --consistency s
    explain: '`--consistency s` reads the member''s own copy, which can be stale. A normal `get` needs a quorum, and would time out.'
    done: { typed: get }
    ask: Which color has etcd-0 applied?
    answer: { node: etcd-0, key: color }
    then: Two copies are no quorum, so `red` is not committed, and no read returns it. It is still in two logs, so its fate is open.

  - title: Write to the three
    view: cluster
    text: Now set `color` to `blue` through a member on the other side, such as etcd-1.
    run: etcdctl --endpoints etcd-1:2379 put color blue
    explain: Any of etcd-1, etcd-2 and etcd-3 works. A follower passes the write to its leader.
    done: { did: chaos etcd put --key color --value blue, printed: OK }
    then: Three members stored it, so it is committed. In the browser, open **Writes**, and compare the diagram of `blue` with that of `red`.

  - title: Compare the terms
    view: cluster
    text: |
      Each election has a number, its *term*. The two have no leader, so their election timers keep
      running out. Compare the column RAFT TERM on both sides:

      ```sh
      etcdctl --endpoints etcd-0:2379,etcd-1:2379 endpoint status -w table
      ```

      The term of the two has not risen. A member first asks whether it could win, in a *pre-vote*, and
      raises its term only if a majority agrees. That is the default from etcd 3.5. In etcd 3.4, every
      attempt raises the term.
    run: etcdctl --endpoints etcd-0:2379,etcd-1:2379 endpoint status -w table
    explain: '`endpoint status` needs no quorum. RAFT INDEX says how many entries a member knows to be committed.'
    done: { typed: endpoint status }
    ask: Without pre-vote, etcd-0 could return with term 21, while the three are at term 3. Could it win the next election?
    choices:
      - { wrong: 'Yes, because the highest term wins.', why: A higher term makes the leader step down. It earns no vote. }
      - { wrong: 'Yes, because it has red, which the three lack.', why: '`red` is from an older term than `blue`. Voters first compare the terms of the last entries.' }
      - { right: 'No, because its log is behind.', why: 'A vote needs a log that is at least as up to date as the voter''s. Its last entry is from an older term than theirs, so all three refuse.' }
    then: Its high term would still depose the leader, and stop all writes until the next election ends. Pre-vote prevents that needless outage.

  - title: Find it on the dashboard
    dashboard: truth
    text: |
      No real dashboard shows a cut cable. You infer a partition from members that are running but have
      no leader. The Daily Truth Audit asks this first:

      ```sh
      dashboard truth-audit
      ```
    run: dashboard truth-audit
    explain: Look under *Any partitioned nodes?* To confirm it, `ssh etcd-0 ping -c 3 etcd-1` tests one link.
    ask: How many members are without a leader?
    answer: { promql: count(etcd_server_has_leader == 0) }
    then: 'Restarting them would not help. In a drill, name the smaller side: `claim partition etcd-0,etcd-4`.'

  - title: Heal the network
    view: cluster
    text: |
      On call, you would remove a firewall rule or escalate to the network team. Here, heal it yourself,
      and ask the former leader for the value:

      ```sh
      chaos network heal
      wait
      etcdctl --endpoints etcd-0:2379 get color
      ```
    run: |
      chaos network heal
      wait
      etcdctl --endpoints etcd-0:2379 get color
    explain: '`heal` removes all network faults. `get` prints the key, and then its value.'
    done:
      did: chaos network heal
      promql: sum(etcd_server_has_leader) == 5
    ask: Which color does etcd-0 return?
    answer: { node: etcd-0, key: color }
    then: The two have copied the log of the majority, and dropped `red`. Every confirmed write survived, at the price of errors on the smaller side. Thanks to pre-vote, the leader of the three was not disturbed.

  - title: Time out again
    view: cluster
    text: |
      `red` timed out and vanished. Now make a write time out for another reason. Stall all disks for ten
      seconds, which is longer than the five that `etcdctl` waits:

      ```sh
      chaos node disk --fault stall --nodes all --duration 10s; etcdctl put color amber
      ```
    run: chaos node disk --fault stall --nodes all --duration 10s; etcdctl put color amber
    explain: A member must store a write on its disk before that copy counts toward the quorum.
    done: { did: chaos node disk --duration 10s, printed: deadline exceeded }
    ask: The error is the same as for red. What does it tell you about amber?
    choices:
      - { wrong: It was not written., why: 'The client has stopped waiting, but nothing has taken the write out of the leader''s log.' }
      - { wrong: It will be written., why: '`red` got the same error, and was dropped.' }
      - { right: It may or may not be written., why: A timeout says only that no answer came in time. }

  - title: Find out what became of it
    view: cluster
    text: |
      Type `wait`, so that the disks recover, and read the key:

      ```sh
      etcdctl get color
      ```
    run: |
      wait
      etcdctl get color
    explain: A normal `get` includes every write that has been committed.
    done:
      promql: sum(etcd_server_has_leader) == 5
    ask: Which color does the cluster have now?
    answer: { node: etcd-0, key: color }
    then: |
      `amber` was committed after its client had been told of an error. In the browser, **Writes** shows when.

      After a timeout, read before you decide. Retry blindly only if a second copy of the write does no harm.
