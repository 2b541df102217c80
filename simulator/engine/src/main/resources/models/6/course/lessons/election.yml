lesson: election
title: How a cluster elects a leader
summary: Write a value that one server misses, kill the leader, and see who may take over.
system: five-members.yaml
# With this seed, the member that is behind asks for votes before any other.
seed: 44
drill: member-down

steps:
  - title: Find the leader
    view: cluster
    text: |
      etcd keeps the same data on five members, so that it survives the loss of some. One of them, the
      leader, decides the order of all writes. The others follow it.

      ```sh
      promql etcd_server_is_leader
      ```
    run: promql etcd_server_is_leader
    explain: The leader reports 1, and each follower reports 0. `etcdctl endpoint status --cluster -w table` asks the members directly.
    ask: Which member leads?
    answer: { promql: etcd_server_is_leader == 1, label: instance }
    then: The leader sends a heartbeat ten times a second. Each one resets the election timer of a follower, which runs for one to two seconds.

  - title: Stop a follower
    view: cluster
    text: |
      `ssh` runs a command on a machine, and `systemctl` controls its programs. Stop etcd-4, so that it
      misses your next write:

      ```sh
      ssh etcd-4 sudo systemctl stop etcd
      ```
    run: ssh etcd-4 sudo systemctl stop etcd
    explain: '`sudo` gives you the rights to change the machine.'
    then: Four members are left. The cluster needs a majority, which is three of five.

  - title: Write a value
    view: cluster
    text: |
      The leader adds each write to its *log*, and copies it to the logs of its followers. It confirms
      the write once a majority has stored it.

      ```sh
      etcdctl put color green
      ```

      In the browser, look for `green` in the log of each member. **Writes** shows how it got there.
    run: etcdctl put color green
    explain: '`etcdctl` is the client of etcd. `put` stores a value under a key, and `get` reads it.'
    done: { did: chaos etcd put --key color, printed: OK }
    ask: Suppose that the leader dies just as etcd-4 returns, and that etcd-4 is the first to ask for votes. Does it become the leader?
    choices:
      - { wrong: 'Yes, because it asks first.', why: 'Its log lacks your write. The others would copy that log, and a confirmed write would be gone.' }
      - { right: 'No, because its log lacks the write.', why: A member votes only for a candidate whose log is at least as up to date as its own. }
      - { wrong: 'No, because a person must choose the leader.', why: 'The members decide among themselves, long before you could be paged.' }

  - title: Kill the leader
    view: cluster
    text: |
      Try it. `chaos` breaks things in this simulation. Kill the leader, which then cannot warn anyone,
      and start etcd-4 at the same moment:

      ```sh
      chaos node crash --kind kill --nodes etcd-0; ssh etcd-4 sudo systemctl start etcd
      ```
    run: chaos node crash --kind kill --nodes etcd-0; ssh etcd-4 sudo systemctl start etcd
    explain: '`--kind kill` ends the process and leaves its machine running. `;` separates two commands.'
    then: |
      The heartbeats have stopped, but nobody has noticed yet.

      `systemctl stop` on the leader passes this step too, but it differs: a leader that is stopped first
      hands over to a follower, so no timer runs out. If you did that, go back and kill it to see the vote.

  - title: Watch the vote
    view: cluster
    text: |
      Each election timer has a random length. A member whose timer runs out first asks whether the
      others would vote for it, which is called a *pre-vote*. With three of five, it starts a new *term*
      and asks for the real votes. Each member votes once in a term, and three votes win.

      In the browser, press **Next message** until there is a new leader. Then type `wait`, and read
      what etcd-1 answered:

      ```sh
      kubectl logs etcd-1 | grep -E 'vote|leader' | tail -6
      ```
    run: |
      wait
      kubectl logs etcd-1 | grep -E 'vote|leader' | tail -6
    explain: Each member logs the votes that it casts or rejects, and the leader that it learns of. It ignores a request if it has heard from its leader within the last second.
    done:
      promql: etcd_server_is_leader{instance!~"etcd-0.*"} == 1
    ask: Which member leads now?
    answer: { promql: etcd_server_is_leader == 1, label: instance }
    then: |
      The line `rejected pre-vote request from etcd-4` is the rule at work. A voter compares the last
      entries of the two logs: the one from the later term is more up to date, and in the same term, the longer log is.

      Two candidates cannot both get three of five votes, so a term never has two leaders.

  - title: Read it back
    view: cluster
    text: |
      The leader that confirmed your write is dead, and etcd-4 never received it from that leader. Ask
      etcd-4 for its own copy:

      ```sh
      etcdctl --endpoints etcd-4:2379 get color --consistency s
      ```
    run: etcdctl --endpoints etcd-4:2379 get color --consistency s
    explain: '`--endpoints` chooses the member, and `--consistency s` reads its own copy. `get` prints the key, and then its value.'
    done: { typed: get }
    ask: Which color does etcd-4 have?
    answer: { node: etcd-4, key: color }
    then: A majority stored your write, and a majority elects the leader. Any two majorities share a member, so every new leader has every confirmed write, and copies it to those that lack it.

  - title: Find it on the dashboard
    dashboard: etcd
    text: |
      On call, you do not see votes. You see what they leave in the metrics. Type `wait`, so that the etcd
      dashboard catches up, and read its top row. In a terminal, these queries give two of its values:

      ```sh
      promql 'sum(1 - up{job="etcd"})'
      promql 'max(changes(etcd_server_leader_changes_seen_total[15m]))'
      ```
    run: |
      wait
      promql 'sum(1 - up{job="etcd"})'
      promql 'max(changes(etcd_server_leader_changes_seen_total[15m]))'
    explain: '*Members down* counts the members that do not answer the monitoring. *Leader changes in 15 minutes* counts the new leaders that the members have seen.'
    done:
      # The panels can be one scrape interval behind the queries.
      promql: |
        max(changes(etcd_server_leader_changes_seen_total[1h] offset 15s)) > 0
        and min(min_over_time(up{job="etcd"}[1h] offset 15s)) == 0
    ask: What does the dashboard say?
    choices:
      - { wrong: All is as it was before., why: Look at Members down. The cluster has replaced its leader but not the lost member. }
      - { right: 'One member is down, and the others have elected a new leader.', why: A member that is down and a leader change at the same time are the usual sign of a leader that died. }
      - { wrong: The cluster has been without a leader ever since., why: A leader change means that an election succeeded. All running members report a leader. }
    then: The cluster works, but it can now lose only one more member. That is why a member that is down needs your attention.

  - title: Bring it back
    view: cluster
    text: |
      See what happened to etcd-0, start it again, and `wait`:

      ```sh
      ssh etcd-0 systemctl status etcd
      ssh etcd-0 sudo systemctl start etcd
      ```
    run: ssh etcd-0 sudo systemctl start etcd
    explain: '`status` says whether a program runs, and how it ended. In a drill, this cause is `claim crash etcd-0`.'
    done:
      did: systemctl start etcd
      promql: sum(etcd_server_has_leader) == 5
    then: etcd-0 does not get its old role back. It learns of the higher term, becomes a follower, and copies the writes that it missed.
