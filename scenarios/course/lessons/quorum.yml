lesson: quorum
title: Quorum writes under a partition
summary: Cut a cluster in two, and find out which side can still write.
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
    done: { did: chaos etcd put, printed: OK }

  - title: Predict
    view: cluster
    text: In a partition, all servers keep running, but some cannot reach the others. You will cut off the leader together with one follower.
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
      promql: count(etcd_server_has_leader{instance=~"etcd-[04].*"} == 0) == 2
    then: The three have elected a new leader. etcd-0 no longer heard from a majority, so it stepped down. The two keep holding elections that they cannot win, which is why their term rises.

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
    done: { typed: get, printed: green }
    then: Two copies are no quorum, so `red` is not committed, and no read returns it. A timeout leaves the outcome open. After a shorter cut, the same write could still have committed.

  - title: Write to the three
    view: cluster
    text: Now set `color` to `blue` through a member on the other side.
    run: etcdctl --endpoints etcd-1:2379 put color blue
    explain: Any of etcd-1, etcd-2 and etcd-3 works. A follower passes the write to its leader.
    done: { did: chaos etcd put, typed: color blue }
    then: Three members stored it, so it is committed. Their logs are now longer than those of the other two. To follow a write in the browser, choose *Writes* in the list beside **Next message**, and press that button.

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
    answer: blue
    then: The two have copied the log of the majority, and dropped `red`. Every confirmed write survived, at the price of errors on the smaller side.
