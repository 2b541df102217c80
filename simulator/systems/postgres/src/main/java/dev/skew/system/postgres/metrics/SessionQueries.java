package dev.skew.system.postgres.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.system.postgres.engine.Backend;
import dev.skew.system.postgres.engine.Locks;
import dev.skew.system.postgres.engine.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The queries of postgres_exporter on sessions and their locks. */
final class SessionQueries {
  private static final List<String> STATES =
      List.of(
          "active",
          "idle",
          "idle in transaction",
          "idle in transaction (aborted)",
          "fastpath function call",
          "disabled");
  private static final List<String> MODES =
      Stream.of(
              "accessshare",
              "rowshare",
              "rowexclusive",
              "shareupdateexclusive",
              "share",
              "sharerowexclusive",
              "exclusive",
              "accessexclusive",
              "siread")
          .map(mode -> mode + "lock")
          .toList();
  private static final List<Labels> STATE_ROWS = inEachDatabase("state", STATES);
  private static final List<Labels> MODE_ROWS = inEachDatabase("mode", MODES);

  /** What the exporter groups sessions by. */
  private record Kind(Role role, String application, Backend.State state, Backend.Wait waitsFor) {
    /** The exporter sees its own session run the query. */
    static Kind of(Backend backend) {
      return backend.role() == Role.MONITOR
          ? new Kind(Role.MONITOR, backend.application(), Backend.State.ACTIVE, Backend.Wait.NONE)
          : new Kind(backend.role(), backend.application(), backend.state(), backend.waitsFor());
    }

    Labels brief() {
      return Catalog.of(role).byName().with("state", state.label());
    }

    Labels detailed() {
      return brief()
          .with("usename", role.label())
          .with("application_name", application)
          .with("backend_type", "client backend")
          .with("wait_event_type", waitsFor.type())
          .with("wait_event", waitsFor.event());
    }
  }

  /** Some sessions, with the age of their oldest transaction. */
  record Group(int count, double maxSeconds) {
    static final Group EMPTY = new Group(0, 0);

    static Group of(Backend backend, ServerState state) {
      return new Group(
          1, backend.transactionNanos() == 0 ? 0 : state.secondsSince(backend.transactionNanos()));
    }

    Group plus(Group other) {
      return new Group(count + other.count, Math.max(maxSeconds, other.maxSeconds));
    }
  }

  static final Query<ServerState, Integer> LOCKS =
      new Query<ServerState, Integer>("pg_locks_", MODE_ROWS, SessionQueries::locks)
          .gauge("count", "Number of held and awaited locks on tables.", count -> count);

  /** The query counts all transactions, including its own. */
  static final Query<ServerState, Group> TRANSACTIONS =
      new Query<ServerState, Group>(
              "pg_long_running_transactions",
              List.of(Labels.EMPTY),
              (state, row) ->
                  row.accept(
                      Labels.EMPTY,
                      state.server().backends().all().stream()
                          .filter(each -> each.transactionNanos() != 0)
                          .map(each -> Group.of(each, state))
                          .reduce(new Group(1, 0), Group::plus)))
          .gauge("", "Number of open transactions, of any age.", Group::count)
          .gauge("_oldest_timestamp_seconds", "Age of the oldest transaction.", Group::maxSeconds);

  private SessionQueries() {}

  /**
   * A state without sessions has one row that counts 0.
   *
   * @param isDetailed whether it also groups by user, application and wait event
   */
  static Query<ServerState, Group> activity(boolean isDetailed) {
    Function<Kind, Labels> labels = isDetailed ? Kind::detailed : Kind::brief;
    List<Labels> examples =
        Stream.concat(STATE_ROWS.stream(), possibleKinds().map(labels)).distinct().toList();
    return new Query<ServerState, Group>(
            "pg_stat_activity_", examples, (state, row) -> groups(state, labels).forEach(row))
        .gauge("count", "Number of sessions.", Group::count)
        .gauge(
            "max_tx_duration", "Age of their oldest transaction, in seconds.", Group::maxSeconds);
  }

  private static Map<Labels, Group> groups(ServerState state, Function<Kind, Labels> labels) {
    Map<Kind, Group> kinds = new LinkedHashMap<>();
    state
        .server()
        .backends()
        .all()
        .forEach(each -> kinds.merge(Kind.of(each), Group.of(each, state), Group::plus));
    Map<Labels, Group> groups = new LinkedHashMap<>();
    STATE_ROWS.forEach(each -> groups.put(each, Group.EMPTY));
    kinds.keySet().forEach(each -> groups.remove(each.brief()));
    kinds.forEach((kind, group) -> groups.merge(labels.apply(kind), group, Group::plus));
    return groups;
  }

  private static Stream<Kind> possibleKinds() {
    List<Kind> kinds = new ArrayList<>();
    kinds.add(new Kind(Role.POSTGRES, "Patroni", Backend.State.IDLE, Backend.Wait.CLIENT));
    kinds.add(
        new Kind(Role.MONITOR, Role.MONITOR.label(), Backend.State.ACTIVE, Backend.Wait.NONE));
    for (Role role : List.of(Role.APP, Role.REPORTS, Role.BATCH, Role.MIGRATE)) {
      for (Backend.State state : Backend.State.values()) {
        Stream.of(Backend.Wait.values())
            .filter(wait -> (wait == Backend.Wait.CLIENT) != (state == Backend.State.ACTIVE))
            .forEach(wait -> kinds.add(new Kind(role, role.label(), state, wait)));
      }
    }
    return kinds.stream();
  }

  /** The query itself has a share lock on the view. */
  private static void locks(ServerState state, BiConsumer<Labels, Integer> row) {
    Map<Labels, Integer> counts = new LinkedHashMap<>();
    MODE_ROWS.forEach(each -> counts.put(each, 0));
    Stream.concat(
            Stream.of(Locks.Mode.ACCESS_SHARE),
            state.server().locks().onTable().stream().map(Locks.TableLock::mode))
        .map(mode -> Catalog.APP.byName().with("mode", mode.label().toLowerCase(Locale.ROOT)))
        .forEach(labels -> counts.merge(labels, 1, Integer::sum));
    counts.forEach(row);
  }

  private static List<Labels> inEachDatabase(String label, List<String> values) {
    return Catalog.ALL.stream()
        .flatMap(each -> values.stream().map(value -> each.byName().with(label, value)))
        .toList();
  }
}
