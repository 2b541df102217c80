package dev.skew.rehearse.ledger;

/** The stores of random runs. */
enum Store {
  ETCD("etcd", "consensus"),
  LAST_WRITE_WINS("store", "store"),
  HLC("store", "store"),
  DB_TIMESTAMP("store", "store"),
  VECTOR_CLOCK("store", "store"),
  CRDT("store", "store"),
  MYSQL("mysql", "replicas"),
  POSTGRES("postgres", "postgres"),
  PATRONI("postgres", "postgres");

  final String role;
  final String target;

  Store(String role, String target) {
    this.role = role;
    this.target = target;
  }
}
