lesson: election
title: How a cluster elects a leader
summary: Stop the leader of five servers, and watch the others vote for a new one.
system: five-members.yaml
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

  - title: Predict
    view: cluster
    text: You are about to kill the leader's process. It cannot warn anyone.
    ask: Which member will try to take over?
    choices:
      - { wrong: The one with the next number., why: There is no line of succession. That member could be down too. }
      - { right: The one whose election timer runs out first., why: 'Each timer has a random length, so that two members rarely ask for votes at once.' }
      - { wrong: 'None, until a person chooses one.', why: 'The members decide among themselves, long before you could be paged.' }

  - title: Kill the leader
    view: cluster
    text: |
      `chaos` breaks things in this simulation:

      ```sh
      chaos node crash --kind kill --nodes etcd-0
      ```
    run: chaos node crash --kind kill --nodes etcd-0
    explain: '`--kind kill` ends the process and leaves its machine running.'
    done: { did: chaos node crash --nodes etcd-0 }
    then: The heartbeats have stopped, but nobody has noticed yet.

  - title: Watch the vote
    view: cluster
    text: |
      A member whose timer runs out starts a new term, votes for itself, and asks for the other votes.
      Each member votes once in a term, and three of five votes win.

      In the browser, press **Next message** until there is a new leader. Then type `wait`, and read
      the votes in the logs:

      ```sh
      kubectl logs etcd-1 | grep -E 'vote|leader'
      ```
    run: |
      wait
      kubectl logs etcd-1 | grep -E 'vote|leader'
    explain: Each member logs the vote that it casts, and the leader that it learns of.
    done:
      promql: etcd_server_is_leader{instance!~"etcd-0.*"} == 1
    ask: Which member leads now?
    answer: { promql: etcd_server_is_leader == 1, label: instance }
    then: Two candidates cannot both get three of five votes. That is why a term never has two leaders.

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
      `ssh` runs a command on a machine, and `systemctl` controls its programs. See what happened, start
      the member again, and `wait`:

      ```sh
      ssh etcd-0 systemctl status etcd
      ssh etcd-0 sudo systemctl start etcd
      ```
    run: ssh etcd-0 sudo systemctl start etcd
    explain: '`sudo` gives you the rights to change the machine. In a drill, this cause is `claim crash etcd-0`.'
    done:
      promql: sum(etcd_server_has_leader) == 5
    then: etcd-0 does not get its old role back. It learns of the higher term, becomes a follower, and copies the writes that it missed.
