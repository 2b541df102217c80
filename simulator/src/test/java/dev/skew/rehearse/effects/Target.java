package dev.skew.rehearse.effects;

import static dev.skew.rehearse.effects.Witness.CLIENTS;
import static dev.skew.rehearse.effects.Witness.SERVERS;

import java.util.List;

/**
 * Something that a fault can be aimed at, in a small system under load.
 *
 * @param system the name of a file in the resource folder {@code effects}
 * @param role the role of its node
 * @param nodes the selector of its node
 * @param name its name as a service, as a host and as the object of a workload
 * @param kind the kind of that object
 * @param witness {@link Witness#CLIENTS} if client requests wait for it
 */
record Target(String system, String role, String nodes, String name, String kind, Witness witness) {

  /** Their clock shows only once it has left the dates of the certificate. */
  static final Target TLS_USERS =
      new Target("services", "client", "client-0", "client", "deployment", CLIENTS);

  static final List<Target> ALL =
      List.of(
          server("etcd", "leader/role:etcd", CLIENTS),
          server("etcd", "follower/role:etcd", SERVERS),
          server("store", "store-0", CLIENTS),
          server("mysql", "mysql-0", CLIENTS),
          server("mysql", "mysql-1", SERVERS),
          server("postgres", "postgres-0", CLIENTS),
          server("postgres", "postgres-1", SERVERS),
          server("pekko", "pekko-0", CLIENTS),
          service("gateway", CLIENTS),
          service("web", CLIENTS),
          service("ledger", CLIENTS),
          service("pages", SERVERS),
          service("emails", CLIENTS),
          new Target("kubernetes", "service", "payments-0", "payments", "deployment", CLIENTS),
          service("mailer", SERVERS),
          service("prober", SERVERS),
          new Target("mysql", "client", "client-0", "client", "deployment", CLIENTS),
          TLS_USERS,
          workload("kubernetes-0", "deployment", "web", CLIENTS),
          workload("archive-0", "statefulset", "archive", SERVERS),
          workload("service:web", "cronjob", "report", SERVERS));

  private static Target server(String role, String nodes, Witness witness) {
    return new Target(role, role, nodes, role, "deployment", witness);
  }

  private static Target service(String name, Witness witness) {
    return new Target("services", "service", name + "-0", name, "deployment", witness);
  }

  /** The selectors that name pods must be refused, or else reach those pods. */
  private static Target workload(String nodes, String kind, String name, Witness witness) {
    return new Target("kubernetes", "kubernetes", nodes, name, kind, witness);
  }

  /** Replaces the placeholders of a command. */
  String aim(String command) {
    return command
        .replace("{nodes}", nodes)
        .replace("{name}", name)
        .replace("{role}", role)
        .replace("{object}", kind + "/" + name);
  }
}
