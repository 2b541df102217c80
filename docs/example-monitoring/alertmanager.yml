route:
  receiver: chat
  routes:
    - { receiver: heartbeat, matchers: ['alertname="Heartbeat"'] }
    - { receiver: pager, matchers: ['severity="page"'] }
receivers:
  - { name: chat, slack_configs: [{ api_url: "https://chat.test/hook" }] }
  - { name: heartbeat, webhook_configs: [{ url: "https://heartbeat.test/" }] }
  - { name: pager, pagerduty_configs: [{ routing_key: example }] }
