package dev.skew.system.postgres.patroni;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.system.postgres.engine.Program;
import dev.skew.system.postgres.engine.WalSender;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses a leader's synchronous standbys. A standby leaves the key {@code sync} before commits
 * stop waiting for it, and enters the key only after it has caught up.
 */
final class SynchronousStandbys {

  private static final long CATCH_UP_NANOS = 2 * SimTime.SECOND;

  private final Patroni patroni;
  private final Program program;

  SynchronousStandbys(Patroni patroni) {
    this.patroni = patroni;
    this.program = patroni.program();
  }

  void update(Runnable next) {
    ClusterState cluster = patroni.cluster();
    if (!patroni.config().isSynchronous()) {
      patroni.server().setStandbyNames(List.of());
      if (cluster.syncLeader().isEmpty()) {
        next.run();
      } else {
        program.log(Level.INFO, "Disabled synchronous replication");
        patroni.dcs().put(ClusterState.SYNC, "{}", next);
      }
      return;
    }
    List<String> current = cluster.syncStandbys();
    List<String> picked = pick(cluster);
    List<String> kept = current.stream().filter(picked::contains).toList();
    if (kept.equals(current)) {
      assign(kept, picked, next);
      return;
    }
    program.log(
        Level.INFO,
        "Updating synchronous privilege temporarily from " + list(current) + " to " + list(kept));
    publish(kept, isDone -> (isDone ? (Runnable) () -> assign(kept, picked, next) : next).run());
  }

  /** Writes the key, and passes whether nothing else had changed it. */
  void publish(List<String> standbys, Consumer<Boolean> next) {
    ObjectNode json = JsonText.mapper().createObjectNode().put("leader", program.self().name());
    json.put("sync_standby", standbys.isEmpty() ? null : String.join(",", standbys));
    patroni.dcs().replace(ClusterState.SYNC, json.toString(), next);
  }

  private void assign(List<String> kept, List<String> picked, Runnable next) {
    patroni.server().setStandbyNames(picked);
    if (kept.equals(picked)) {
      next.run();
      return;
    }
    program.log(Level.INFO, "Assigning synchronous standby status to " + list(picked));
    long lsn = patroni.server().lsn();
    program.after(
        CATCH_UP_NANOS,
        () -> {
          List<String> ready =
              picked.stream()
                  .filter(
                      name ->
                          kept.contains(name) || streams().anyMatch(each -> has(each, name, lsn)))
                  .toList();
          publish(ready, isDone -> next.run());
        });
  }

  /** The current standbys are kept while they stream; others are taken by position. */
  private List<String> pick(ClusterState cluster) {
    return streams()
        .sorted(
            Comparator.comparing(
                    (WalSender each) -> !cluster.syncStandbys().contains(each.standby().name()))
                .thenComparingLong(each -> -each.flushLsn()))
        .map(each -> each.standby().name())
        .filter(
            name -> cluster.member(name).filter(ClusterState.Member::mayBeSynchronous).isPresent())
        .limit(patroni.config().synchronousNodeCount())
        .sorted()
        .toList();
  }

  private Stream<WalSender> streams() {
    return patroni.server().running().stream()
        .flatMap(server -> server.senders().all().stream())
        .filter(WalSender::isStreaming);
  }

  private static boolean has(WalSender sender, String name, long lsn) {
    return sender.standby().name().equals(name) && sender.flushLsn() >= lsn;
  }

  private static String list(List<String> names) {
    return names.stream().map(name -> "'" + name + "'").collect(Collectors.joining(", ", "[", "]"));
  }
}
