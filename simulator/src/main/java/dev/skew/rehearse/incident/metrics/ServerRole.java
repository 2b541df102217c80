package dev.skew.rehearse.incident.metrics;

/** The kinds of node that metrics can reveal. */
enum ServerRole {
  ETCD("etcd", "etcd_"),
  MYSQL("mysql", "mysql_"),
  STORE("store", "cassandra_"),
  /** A machine with only node_exporter, represented by an idle store node. */
  HOST("store", "node_");

  private final String label;
  private final String prefix;

  ServerRole(String label, String prefix) {
    this.label = label;
    this.prefix = prefix;
  }

  /** The role in a scenario. */
  String label() {
    return label;
  }

  boolean exports(RecordedTarget target) {
    return target.hasPrefix(prefix);
  }
}
