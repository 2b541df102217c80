package dev.skew.world.fault.spi;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A category of fault, as an on-call engineer diagnoses it. The constants apply to any system; a
 * system can add its own.
 *
 * @param order its position in lists and reports
 * @param whereToLook the first hint of a drill
 * @param alerts the built-in alerts that such a fault triggers
 * @param aliases other words that a claim may use
 * @param description shown in the claim form; empty to show the aliases instead
 * @param general the class that this one refines; empty if it is general itself
 */
public record FaultClass(
    int order,
    String label,
    String whereToLook,
    List<String> alerts,
    List<String> aliases,
    String description,
    Optional<FaultClass> general) {

  private static final List<String> LATENCY_ALERTS =
      List.of("LatencyHigh", "TimeoutEffectivenessLow", "WriteQuorumFailures");
  private static final List<String> STORM_ALERTS =
      List.of("RetryStorm", "LatencyHigh", "TimeoutEffectivenessLow");

  public static final FaultClass PARTITION =
      new FaultClass(
              10,
              "partition",
              "ask every member who leads (etcdctl endpoint status --cluster), and compare the answers",
              List.of(
                  "MemberWithoutLeader",
                  "ForkDetected",
                  "SplitBrainActive",
                  "WriteQuorumFailures",
                  "MessageLossElevated"),
              "split-brain",
              "network-partition",
              "isolation")
          .describedAs("the network between nodes is broken");
  public static final FaultClass DELAY =
      new FaultClass(
              20,
              "delay",
              "check tail latency between nodes (dashboard message-flow)",
              LATENCY_ALERTS,
              "latency",
              "slow-network",
              "bandwidth")
          .describedAs("high network latency");
  public static final FaultClass LOSS =
      new FaultClass(
              30,
              "message-loss",
              "compare messages sent with messages received (dashboard message-flow)",
              List.of("MessageLossElevated"),
              "loss",
              "packet-loss",
              "corruption")
          .describedAs("packet loss");
  public static final FaultClass DUPLICATES =
      new FaultClass(
              40,
              "duplicates",
              "check for duplicate messages (dashboard message-flow)",
              LATENCY_ALERTS,
              "duplication")
          .describedAs("messages are delivered twice");
  public static final FaultClass REORDERING =
      new FaultClass(
              50,
              "reordering",
              "check retransmissions (dashboard message-flow)",
              LATENCY_ALERTS,
              "reorder")
          .describedAs("messages arrive out of order");
  public static final FaultClass CLOCK =
      new FaultClass(
              60,
              "clock-skew",
              "compare the clocks of all nodes (dashboard clock-skew, ntpq -p)",
              List.of("ClockSkewHigh", "ClockNotSynchronised", "ClockDriftTrending"),
              "clock",
              "skew",
              "ntp",
              "time-jump",
              "leap-second")
          .describedAs("clocks have jumped to a wrong time");
  public static final FaultClass VERSIONS =
      new FaultClass(
              70,
              "mixed-versions",
              "compare the deployed versions (dashboard truth-health, kubectl get pods)",
              List.of("VersionSkew"),
              "versions",
              "version-skew",
              "deploy")
          .describedAs("nodes run different versions");
  public static final FaultClass LIAR =
      new FaultClass(
              80,
              "lying-node",
              "check for conflicting responses between nodes (dashboard truth-health)",
              List.of("ByzantineNode"),
              "liar",
              "byzantine",
              "lie")
          .describedAs("a Byzantine node sends false data");
  public static final FaultClass CRASH =
      new FaultClass(
              110,
              "crash",
              "check for targets that are down or restarted recently (promql up)",
              List.of("MemberWithoutLeader", "WriteQuorumFailures", "ReplicationStopped"),
              "down",
              "restart")
          .describedAs("a server process has died");
  public static final FaultClass PAUSE =
      new FaultClass(
              120,
              "pause",
              "check for a process that is running but unresponsive",
              LATENCY_ALERTS,
              "frozen",
              "gc",
              "hang")
          .describedAs("a process is up but stalled");
  public static final FaultClass SLOW_NODE =
      new FaultClass(130, "slow-node", "compare CPU usage across nodes", LATENCY_ALERTS, "cpu")
          .describedAs("the CPUs of a machine are slow");
  public static final FaultClass DISK =
      new FaultClass(140, "disk", "compare fsync latency across nodes", LATENCY_ALERTS, "slow-disk")
          .describedAs("a disk is slow or failing");
  public static final FaultClass DISK_FULL =
      DISK.refinedAs("disk-full", "files have used up the space of a disk", "full-disk");
  public static final FaultClass CERTIFICATE =
      new FaultClass(
              143,
              "certificate",
              "search the logs for TLS errors (kubectl logs)",
              List.of("EtcdCertificateExpired", "IngressCertificateExpired", "MemberWithoutLeader"),
              "tls",
              "cert",
              "expired-certificate")
          .describedAs("a certificate has expired");
  public static final FaultClass OVERLOAD =
      new FaultClass(
              150,
              "overload",
              "compare the request rate with its earlier level (dashboard retry-storm)",
              STORM_ALERTS,
              "load")
          .describedAs("traffic exceeds the normal load");
  public static final FaultClass SLOW_SERVICE =
      new FaultClass(
              160,
              "slow-service",
              "check latency at each hop of the call chain (dashboard timeouts)",
              STORM_ALERTS)
          .describedAs("a service responds slowly");
  public static final FaultClass FAILING_SERVICE =
      new FaultClass(
              170,
              "failing-service",
              "trace a failed request to the first service that returns an error",
              STORM_ALERTS,
              "errors")
          .describedAs("a service returns errors");
  public static final FaultClass RETRY_STORM =
      new FaultClass(
              180,
              "retry-storm",
              "compare attempts with requests (dashboard retry-storm)",
              STORM_ALERTS,
              "storm",
              "retries")
          .describedAs("retries amplify the load");
  public static final FaultClass RELEASE =
      new FaultClass(
              181,
              "bad-release",
              "compare the start of the symptoms with the last rollouts (kubectl rollout history)",
              List.of("ErrorBudgetBurn", "ServiceErrorBudgetBurn"),
              "release")
          .describedAs("a new version of a service has a defect");
  public static final FaultClass SETTING =
      new FaultClass(
              182,
              "bad-setting",
              "look for a recent change of a variable (kubectl rollout history, kubectl set env --list)",
              List.of("ErrorBudgetBurn", "DependencyFailing"),
              "bad-config",
              "misconfiguration")
          .describedAs("a changed setting of a service is wrong");

  /** The classes of a wrong setting, which is first seen as a deploy. */
  public static final List<FaultClass> CHANGE = List.of(SETTING, RELEASE, VERSIONS);

  public static final FaultClass DNS =
      new FaultClass(
              190,
              "dns",
              "search the logs of the callers for failed lookups (kubectl logs)",
              List.of("DependencyFailing", "ProbeFailing"),
              "name-resolution")
          .describedAs("a name cannot be resolved");

  public FaultClass(
      int order, String label, String whereToLook, List<String> alerts, String... aliases) {
    this(order, label, whereToLook, alerts, List.of(aliases));
  }

  public FaultClass(
      int order, String label, String whereToLook, List<String> alerts, List<String> aliases) {
    this(order, label, whereToLook, alerts, aliases, "");
  }

  public FaultClass(
      int order,
      String label,
      String whereToLook,
      List<String> alerts,
      List<String> aliases,
      String description) {
    this(order, label, whereToLook, alerts, aliases, description, Optional.empty());
  }

  /** A more specific cause with the same symptoms, which course drills tell apart from this one. */
  public FaultClass refinedAs(String specificLabel, String text, String... specificAliases) {
    return new FaultClass(
        order,
        specificLabel,
        whereToLook,
        alerts,
        List.of(specificAliases),
        text,
        Optional.of(this));
  }

  /** The same class with a description, such as "a node is down". */
  public FaultClass describedAs(String text) {
    return new FaultClass(order, label, whereToLook, alerts, aliases, text, general);
  }

  /** Systems that declare the same label share the class, each with its own hint and alerts. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof FaultClass that && label.equals(that.label);
  }

  @Override
  public int hashCode() {
    return label.hashCode();
  }

  boolean hasName(String word) {
    return label.equals(word) || aliases.contains(word);
  }
}
