name: poison-message
teaches: "one message that always fails holds up its partition, while every request succeeds"
description: >
  The mailer fails on one message, which the queue delivers again without limit. Half of the emails
  wait behind it, and only the age of the oldest message shows it. Restarting the mailer does not
  help. Skipping the message does.
duration: 7m

topology:
  nodes:
    - { role: service, service: orders }
    - { role: service, service: emails }
    - { role: service, service: mailer }
    - { role: client }

services:
  graph:
    - { name: orders, endpoints: [{ name: POST /orders, calls: [emails] }] }
    - { name: emails, messageQueue: { consumer: mailer, partitions: 2 } }
    - { name: mailer, work: 50ms }

workloads:
  - { name: users, target: services, start: 5s, open: { rate: 4/s } }

timeline:
  - { at: 1m, fault: chaos service poison --service emails }
  - { at: 4m, fault: chaos node restart --nodes mailer-0 --down 2s }
  - { at: 5m30s, fault: chaos service skip --service emails }

expect:
  - { measure: request-success, comparator: at-least, value: 100% }
  - { metric: max(queue_messages), comparator: at-least, value: 400, end: 5m30s }
  - { metric: min(queue_messages), comparator: at-most, value: 3, end: 5m30s, comment: the other partition keeps up }
  - { alert: QueueMessagesOld, start: 2m, end: 4m }
  - { alert: ErrorBudgetBurn, comparator: equal, value: 0 }
  - { alert: QueueDeadLetters, comparator: equal, value: 1 }
  - { metric: queue_messages_dead_lettered_total, comparator: equal, value: 1 }
  - { metric: queue_oldest_message_age_seconds, comparator: at-most, value: 1, start: 6m30s, continuous: true }
