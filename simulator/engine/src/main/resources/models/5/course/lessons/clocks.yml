lesson: clocks
title: A clock that loses a write
summary: Set one clock five minutes ahead, and watch confirmed writes vanish without an error.
system: one-key.yaml
drill: future-timestamps

steps:
  - title: Predict
    view: cluster
    text: |
      This store has no leader. Any of its three nodes takes a write, stamps it with its own clock, and
      copies it to the others. Each replica keeps the version with the highest timestamp. The rule is
      called *last write wins*.

      Suppose that the clock of store-2 is five minutes ahead. A user saves a profile through store-2,
      and a moment later corrects it through store-0.
    ask: What happens to the correction?
    choices:
      - { wrong: 'It wins, because it came last.', why: The nodes cannot know what came last. They only compare timestamps. }
      - { wrong: It is rejected with an error., why: 'A write with an older timestamp looks like one that was delayed, which is no error.' }
      - { right: 'It is confirmed, and then ignored.', why: Its timestamp is almost five minutes lower than that of the first write. }

  - title: Set a clock ahead
    view: cluster
    text: |
      A program called NTP keeps each clock correct. Stop it on store-2, and move the clock:

      ```sh
      ssh store-2 "sudo systemctl stop ntp && sudo date -s '+5 minutes'"
      ```

      Users keep changing one profile. Type `wait` to let them.
    run: ssh store-2 "sudo systemctl stop ntp && sudo date -s '+5 minutes'"
    explain: '`date -s` sets the clock. A restored virtual machine or a wrong time server can do the same by accident.'
    done:
      did: chaos time jump
      promql: (node_time_seconds{instance=~"store-2.*"} offset 15s) - time() > 200

  - title: Find the lost writes
    view: cluster
    text: |
      In the browser, press **Next message** a few times to see what the replicas do with a write.

      List the latest writes. `time` is when each really happened, and `timestamp` is what its node believed:

      ```sh
      sql 'SELECT node_id, time, timestamp FROM write_log ORDER BY time DESC LIMIT 8'
      ```
    run: sql 'SELECT node_id, time, timestamp FROM write_log ORDER BY time DESC LIMIT 8'
    explain: The newest write is at the top. The one that survives is the one with the highest `timestamp`.
    done: { typed: write_log }
    ask: Through which node must a write go in order to survive?
    answer: store-2
    then: Every later write through the other two nodes was confirmed and lost. No request failed, so no chart of errors moved.

  - title: Find it on the dashboard
    view: time
    text: |
      That is why clock skew, the difference between clocks, has a dashboard and an alert of its own.
      Look at the Clock Skew Monitor:

      ```sh
      dashboard clock-skew
      ```
    run: dashboard clock-skew
    explain: The offset is the distance of a clock from the median of all clocks. Half a second is enough for a page.
    ask: What does it tell you about store-2?
    choices:
      - { right: 'It is five minutes ahead, and NTP does not correct it.', why: That is the cause. The lost writes are something that you must infer from it. }
      - { wrong: Its clock runs much too fast., why: 'Its drift is as small as that of the others. The clock jumped once, and runs normally.' }
      - { wrong: How many writes it has overwritten., why: 'No node knows that a write was lost, so no metric counts it.' }

  - title: Correct the clock
    view: cluster
    text: NTP corrects even a large offset when it starts. Restart it on store-2 with `systemctl`, and `wait`.
    run: ssh store-2 sudo systemctl restart ntp
    explain: Setting the clock by hand would be half a repair, because it drifts again without NTP.
    done:
      did: chaos time
      promql: max(abs(node_time_seconds - timestamp(node_time_seconds))) < 0.1
    ask: All clocks agree again. Is the next write through store-0 safe?
    choices:
      - { wrong: Yes., why: The replicas still hold a version with a timestamp from the future. }
      - { right: Not for about five minutes., why: It loses until the real time has passed the stored timestamp. }
      - { wrong: 'Yes, and the lost writes come back.', why: No replica has kept them. }
    then: Repairing a cause does not repair the data. Tell its owners when the clock was wrong. Stores that order writes by a leader or by vector clocks do not have this problem.
