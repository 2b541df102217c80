# The job name and target labels that the Cassandra mixin selects and groups by. See docs/systems/store.md.
jobs:
  store:
    job_name: integrations/apache-cassandra
    labels:
      cassandra_cluster: skew
      datacenter: ${region}
