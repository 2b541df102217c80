runbook: poison-message
symptom: messages wait in a queue, or a full queue rejects them
alerts: [QueueMessagesOld, QueueDeadLetters]
contact: Services
steps:
- do: Compare the partitions
  why: >-
    A bad message blocks one partition. If all of them have failures, the consumer or its dependency
    fails. If they grow without failures, the consumer is slow or has no ready instance.
  run: queuectl list
  done: { typed: queuectl list }
- do: Read the log of a consumer, and check its releases
  why: If its own calls fail, use the runbook dependency-outage. If it is gone, use missing-endpoints.
  run: kubectl logs deployment/$CONSUMER | grep -v HTTP/ | tail -10; kubectl rollout history deployment/$CONSUMER
  done: { typed: rollout history }
  choose: [one message, new revision]
- do: Move the message to the dead letters
  if: one message
  why: A restarted consumer gets the same message again. Its owner must repair and republish it.
  run: queuectl skip $QUEUE --partition $PARTITION
  done: { did: chaos service skip }
- do: Roll back the consumer
  if: new revision
  why: The messages are valid, and skipping would lose them.
  run: kubectl rollout undo deployment/$CONSUMER
  done: { typed: rollout undo }
- do: Verify that the backlog drains
  run: queuectl list
  done: { promql: max(queue_oldest_message_age_seconds) < 30 }
