# A small deployment whose monitoring has three defects. See ../alerts/audit.md.
services:
  orders:
    image: example/orders
    ports: ["80:8080"]
  prometheus:
    image: prom/prometheus
    volumes: [".:/etc/prometheus:ro"]
  alertmanager:
    image: prom/alertmanager
    volumes: ["./alertmanager.yml:/etc/alertmanager/alertmanager.yml:ro"]
