# The programs whose metrics an audit can attribute.
#
#   names      a regular expression for its image, and for the usual names of its jobs and hosts
#   port       its default port
#   metrics    a regular expression for its metrics; it need not cover all of them
#   exclusive  true if applications do not use these names for metrics of their own
#   objects    true if its series describe containers or other objects, and carry their names
#   servers    words in the image of the server that it watches, if a plain service stands in for that
#   up         the metric that says whether that server answers
- title: node_exporter
  names: (?<![a-z])node.?exporter|^nodes?$
  port: 9100
  metrics: node_(cpu_seconds_total|load\d+|memory_[A-Z].*|(filesystem|disk|network|timex|hwmon|vmstat|netstat|filefd|systemd|pressure)_.*|boot_time_seconds|uname_info)
  exclusive: true
- title: cAdvisor
  names: cadvisor|kubelet
  objects: true
  metrics: container_(cpu_(usage|cfs|user|system)_.*_total|memory_(usage|working_set)_bytes|memory_rss|(spec|fs|network)_.*|last_seen|start_time_seconds|oom_events_total)
  exclusive: true
- title: kube-state-metrics
  names: kube.?state|^ksm$
  objects: true
  metrics: kube_(pod|node|deployment|statefulset|daemonset|job|cronjob|horizontalpodautoscaler|persistentvolume\w*?)_.*
  exclusive: true
- title: the blackbox exporter
  names: black.?box
  port: 9115
  metrics: probe_(success|duration_seconds|(http|ssl|dns|icmp)_.*)
  exclusive: true
- title: Alertmanager
  names: alertmanager$
  port: 9093
  metrics: alertmanager_(notifications?|config|cluster|alerts).*
  exclusive: true
- title: Prometheus
  names: ^prometheus(.self|.server)?$
  port: 9090
  metrics: prometheus_(tsdb|rule|config|notifications|target|sd|engine)_.*
  exclusive: true
- title: postgres_exporter
  names: (postgres|postgresql|pg).?exporter
  port: 9187
  metrics: pg_(up|(stat|settings|locks|database|replication|exporter)_.*)
- title: mysqld_exporter
  names: (mysqld?|mariadb).?exporter
  port: 9104
  metrics: mysql_(up|(global|slave)_.*)
- title: redis_exporter
  names: (redis|valkey).?exporter
  port: 9121
  servers: [redis, valkey]
  up: redis_up
  metrics: redis_(up|memory_(used|max)_bytes|connected_(clients|slaves)|(keyspace|evicted|rejected|rdb|config)_.*)
- title: the NGINX exporter
  names: nginx.?(prometheus.)?exporter
  port: 9113
  servers: [nginx, openresty]
  up: nginx_up
  metrics: nginx_(up|connections_.*)
- title: kafka_exporter
  names: kafka.?exporter
  port: 9308
  servers: [kafka, redpanda]
  metrics: kafka_(brokers|consumergroup_lag.*|topic_partition.*)
- title: mongodb_exporter
  names: mongo(db)?.?exporter
  port: 9216
  servers: [mongo]
  up: mongodb_up
  metrics: mongodb_(up|ss_.*)
