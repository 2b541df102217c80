package dev.skew.system.postgres.psql;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.Keyword;
import dev.skew.system.postgres.engine.Database;
import dev.skew.system.postgres.engine.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The object IDs, process IDs and addresses that views show and that the simulation lacks. */
final class Identifiers {

  static final String LOOPBACK = "127.0.0.1";
  static final String BASTION = "10.0.0.2";

  static final SortedMap<String, Integer> DATABASES =
      new TreeMap<>(Map.of("template1", 1, "template0", 4, "postgres", 5, Database.NAME, 16_384));

  /** The owner of the application's database and table. */
  static final Role OWNER = Role.MIGRATE;

  static final int ORDERS = 16_385;
  static final int ORDERS_INDEX = 16_390;

  /** The server numbers its own processes from 30000. */
  static final int FIRST_AUXILIARY_PID = 29_990;

  private Identifiers() {}

  static int sessionPid(long startedNanos) {
    return 20_000 + Math.floorMod(startedNanos / SimTime.MILLISECOND, 9_973);
  }

  static Optional<Role> role(String name) {
    return Keyword.find(Role.values(), name);
  }

  static int of(Role role) {
    return role == Role.POSTGRES ? 10 : 16_400 + List.of(Role.values()).indexOf(role);
  }

  /** The objects that casts such as {@code regclass} know. */
  static SortedMap<String, Integer> objects(boolean hasOrders) {
    SortedMap<String, Integer> ids = new TreeMap<>(Map.of("pg_catalog", 11, "public", 2_200));
    Stream.of(Role.values()).forEach(role -> ids.put(role.label(), of(role)));
    if (hasOrders) {
      ids.put(Database.TABLE, ORDERS);
      ids.put(Database.TABLE + "_pkey", ORDERS_INDEX);
    }
    return ids;
  }

  /** A transaction ID without its epoch; null for none. */
  static @Nullable Long xid(long withEpoch) {
    return withEpoch == 0 ? null : withEpoch & 0xFFFF_FFFFL;
  }

  static int clientPort(int pid) {
    return 32_768 + pid % 28_000;
  }
}
