route:
  receiver: chat
  group_by: [alertname]
  group_wait: 10s
  group_interval: 1m
  routes:
    - { matchers: ['severity="critical"'], receiver: pager }
receivers:
  - { name: chat, webhook_configs: [{ url: "http://hooks.lab.internal/chat" }] }
  - { name: pager, webhook_configs: [{ url: "http://hooks.lab.internal/pager" }] }
