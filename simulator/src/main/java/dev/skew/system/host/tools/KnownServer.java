package dev.skew.system.host.tools;

import java.util.List;

/**
 * The conventions of a well-known server.
 *
 * @param ports the client port first
 * @param aliases other names of its unit
 * @param logFiles the files that duplicate its journal entries
 */
record KnownServer(List<Integer> ports, List<String> aliases, List<String> logFiles) {

  static KnownServer ofUnit(String unit) {
    return switch (unit) {
      case "etcd" -> new KnownServer(List.of(2379, 2380), List.of(), List.of());
      case "mysqld" -> new KnownServer(List.of(3306), List.of(), List.of());
      case "store" ->
          new KnownServer(
              List.of(9042, 7000), List.of("cassandra"), List.of("/var/log/cassandra/system.log"));
      case "service" -> new KnownServer(List.of(8080), List.of(), List.of());
      default -> new KnownServer(List.of(), List.of(), List.of());
    };
  }
}
