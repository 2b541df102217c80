runbook: poison-message
symptom: messages wait in a queue
alerts: [QueueMessagesOld, QueueDeadLetters]
contact: Services
steps:
- do: Compare the partitions, and look for redeliveries
  why: A bad message blocks one partition. If all of them grow, the consumers are slow, failing or down.
  run: promql queue_messages; promql 'rate(queue_messages_redelivered_total[1m])'
  done: { typed: redelivered }
- do: Read the log of a consumer, and check its releases
  run: kubectl logs $CONSUMER-0 --tail 10; kubectl rollout history deployment/$CONSUMER
  done: { typed: rollout history }
  choose: [one message, new revision]
- do: Move the message to the dead letters
  if: one message
  why: A restarted consumer gets the same message again. Its owner must repair and republish it.
  run: chaos service skip --service $QUEUE
  done: { did: chaos service skip }
- do: Roll back the consumer
  if: new revision
  why: The messages are sound, and skipping would lose them.
  run: kubectl rollout undo deployment/$CONSUMER
  done: { did: chaos service rollback }
- do: Verify that the backlog drains
  run: alerts
  done: { resolved: QueueMessagesOld }
