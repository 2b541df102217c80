package dev.skew.rehearse.drill;

import java.util.List;
import java.util.Optional;

/** What can be wrong, in the words of an engineer who sees it from outside. */
public enum FaultClass {
  PARTITION(
      "partition",
      "ask every member who leads (etcdctl endpoint status --cluster), and compare the answers",
      "split-brain",
      "network-partition",
      "isolation"),
  DELAY(
      "delay",
      "check tail latency between nodes (dashboard message-flow)",
      "latency",
      "slow-network",
      "bandwidth"),
  LOSS(
      "message-loss",
      "compare messages sent with messages received (dashboard message-flow)",
      "loss",
      "packet-loss",
      "corruption"),
  DUPLICATES("duplicates", "check for duplicate messages (dashboard message-flow)", "duplication"),
  REORDERING("reordering", "check retransmissions (dashboard message-flow)", "reorder"),
  CLOCK(
      "clock-skew",
      "compare the clocks of all nodes (dashboard clock-skew, ntpq -p)",
      "clock",
      "skew",
      "drift",
      "ntp",
      "time-jump",
      "leap-second"),
  VERSIONS(
      "mixed-versions",
      "compare the deployed versions (dashboard truth-health, kubectl get pods)",
      "versions",
      "version-skew",
      "deploy"),
  LIAR(
      "lying-node",
      "check for conflicting responses between nodes (dashboard truth-health)",
      "liar",
      "byzantine",
      "lie"),
  LAG(
      "replica-lag",
      "check replication lag on each replica (SHOW REPLICA STATUS)",
      "lag",
      "replication-lag",
      "replication-stopped"),
  FAILOVER(
      "failover",
      "check which MySQL server accepts writes, and the source of each replica",
      "promotion",
      "switchover"),
  CRASH(
      "crash",
      "check for targets that are down or restarted recently (promql up)",
      "down",
      "restart",
      "power"),
  PAUSE("pause", "check for a process that is running but unresponsive", "frozen", "gc", "hang"),
  SLOW_NODE("slow-node", "compare CPU usage across nodes", "cpu"),
  DISK("disk", "compare fsync latency across nodes", "slow-disk", "full-disk", "disk-full"),
  OVERLOAD(
      "overload",
      "compare the request rate with its earlier level (dashboard retry-storm)",
      "load"),
  SLOW_SERVICE("slow-service", "check latency at each hop of the call chain (dashboard timeouts)"),
  FAILING_SERVICE(
      "failing-service",
      "trace a failed request to the first service that returns an error",
      "errors"),
  RETRY_STORM(
      "retry-storm", "compare attempts with requests (dashboard retry-storm)", "storm", "retries");

  private final String label;
  private final String whereToLook;

  @SuppressWarnings("ImmutableEnumChecker") // a copy that nobody can change
  private final List<String> otherWords;

  FaultClass(String label, String whereToLook, String... otherWords) {
    this.label = label;
    this.whereToLook = whereToLook;
    this.otherWords = List.of(otherWords);
  }

  /** The word for it. */
  public String label() {
    return label;
  }

  /** Where somebody would begin who does not know yet what it is. */
  public String whereToLook() {
    return whereToLook;
  }

  static Optional<FaultClass> of(String word) {
    for (FaultClass each : values()) {
      if (each.label.equals(word) || each.otherWords.contains(word)) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }
}
