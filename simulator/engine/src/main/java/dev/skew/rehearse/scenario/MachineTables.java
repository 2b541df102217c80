package dev.skew.rehearse.scenario;

import dev.skew.rehearse.scenario.NodeSettings.Disk;
import dev.skew.rehearse.scenario.NodeSettings.Machine;
import dev.skew.rehearse.scenario.NodeSettings.Profile;
import dev.skew.rehearse.scenario.NodeSettings.SharedHost;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The fields of {@code nodes}. */
final class MachineTables {

  private static final ObjectShape<Disk> DISK =
      ObjectShape.of("disk", Disk.DEFAULT, "A disk with a write-ahead log.")
          .field(
              "append",
              DistributionTable.DISTRIBUTION,
              Disk::append,
              "Latency of a buffered write.")
          .field("fsync", DistributionTable.DISTRIBUTION, Disk::fsync, "Latency of an fsync.")
          .field(
              "capacity",
              Scalars.size(0, 1L << 50),
              Disk::capacityBytes,
              "Disk capacity; 0B for no limit.")
          .makeRecord();

  private static final ObjectShape<Machine> MACHINE =
      ObjectShape.of("machine", Machine.DEFAULT, "Resources of one node.")
          .field(
              "service",
              DistributionTable.DISTRIBUTION,
              Machine::service,
              "Processing time per message.")
          .field(
              "queue",
              Scalars.count(1, 1_000_000),
              Machine::queueBound,
              "Message queue length. Excess messages are dropped.")
          .field("boot", DistributionTable.DISTRIBUTION, Machine::boot, "Process startup time.")
          .field("disk", DISK, Machine::disk, "Disk latency and capacity.")
          .field(
              "wakeUp",
              DistributionTable.DISTRIBUTION,
              Machine::wakeUp,
              "Scheduling delay of a message that arrives at an idle process.")
          .field(
              "handOver",
              Scalars.duration(Duration.ZERO, Duration.ofSeconds(1)),
              Machine::handOver,
              "Time to pass a request between the threads of an etcd server.")
          .makeRecord();

  private static final Field<SharedHost, Duration> STALL_INTERVAL =
      Field.of(
          "stallInterval",
          Scalars.duration(Duration.ofMillis(1), Duration.ofHours(24)),
          SharedHost::stallInterval,
          "Mean time between stalls of all cores.");
  private static final Field<SharedHost, Distribution> STALL =
      Field.of(
          "stall",
          DistributionTable.DISTRIBUTION,
          SharedHost::stall,
          "Length of a stall; 0s for none.");
  private static final ObjectShape<SharedHost> SHARED_HOST =
      ObjectShape.of(
              "shared-host", SharedHost.LAB, "A host whose cores and disk all servers share.")
          .field("cores", Scalars.count(1, 1024), SharedHost::cores, "Number of cores.")
          .field(
              "loadAverage",
              Scalars.number(0, 10_000),
              SharedHost::loadAverage,
              "Load average of the host. The part above 1 is other work.")
          .field(
              "coldFactor",
              Scalars.number(0, 100),
              SharedHost::coldFactor,
              "Additional processing time after a long sleep, as a multiple of the usual time.")
          .field(
              "coldAfter",
              Scalars.duration(Duration.ofNanos(1_000), Duration.ofHours(1)),
              SharedHost::coldAfter,
              "Sleep after which half of coldFactor applies.")
          .with(STALL_INTERVAL, STALL)
          .field(
              "contention",
              Scalars.SHARE,
              SharedHost::contention,
              "Percentage of wake-ups that wait when other work occupies every core.")
          .field(
              "contentionWait",
              Scalars.duration(Duration.ZERO, Duration.ofSeconds(1)),
              SharedHost::contentionWait,
              "Mean length of that wait.")
          .field(
              "speedVariation",
              Scalars.SHARE,
              SharedHost::speedVariation,
              "Standard deviation of CPU and disk speed between seeds, caused by noisy neighbors.")
          .field(
              "gateway",
              DistributionTable.DISTRIBUTION,
              SharedHost::gateway,
              "Time that each client request and each reply spends in protocol layers such as HTTP.")
          .check(MachineTables::checkStalls, STALL_INTERVAL, STALL)
          .makeRecord();

  private static final Field<NodeSettings, Profile> PROFILE =
      Field.of(
          "profile",
          Shapes.choice(Profile.values()),
          NodeSettings::profile,
          "Named defaults for the other keys. Model 1 defaults to constant.");
  private static final Field<NodeSettings, Machine> DEFAULT_MACHINE =
      Field.of("default", MACHINE, NodeSettings::standard, "Defaults for all nodes.")
          .inheriting(values -> ofProfile(values).standard());
  private static final Field<NodeSettings, Map<String, Machine>> BY_NODE =
      Field.of("byNode", Shapes.byNode(MACHINE), NodeSettings::byNode, "Per-node overrides.")
          .inheriting(values -> Map.of("", defaultMachine(values)));
  private static final Field<NodeSettings, Optional<SharedHost>> HOST =
      Field.of(
          "sharedHost",
          Shapes.optional(SHARED_HOST),
          NodeSettings::sharedHost,
          "Run all servers on one host, as the lab profile does.");
  static final ObjectShape<NodeSettings> NODES =
      ObjectShape.of("nodes", NodeSettings.DEFAULT, "CPU and disk settings.")
          .with(PROFILE, DEFAULT_MACHINE, BY_NODE, HOST)
          .make(
              values ->
                  new NodeSettings(
                      defaultMachine(values),
                      values.get(BY_NODE),
                      values.get(PROFILE),
                      values.isGiven(HOST) ? values.get(HOST) : ofProfile(values).sharedHost()));

  private MachineTables() {}

  private static void checkStalls(Values values) {
    if (meanNanos(values.get(STALL)) >= values.get(STALL_INTERVAL).toNanos()) {
      values.reject(
          STALL,
          "must be shorter on average than stallInterval; shorten it or raise stallInterval");
    }
  }

  private static long meanNanos(Distribution distribution) {
    if (distribution instanceof Distribution.Empirical measured) {
      return measured.samples().stream().mapToLong(Duration::toNanos).sum()
          / measured.samples().size();
    }
    return distribution instanceof Distribution.Spread spread
        ? spread.mean().toNanos()
        : ((Distribution.Constant) distribution).value().toNanos();
  }

  private static NodeSettings ofProfile(Values values) {
    return values.get(PROFILE).settings();
  }

  private static Machine defaultMachine(Values values) {
    return values.isGiven(DEFAULT_MACHINE)
        ? values.get(DEFAULT_MACHINE)
        : ofProfile(values).standard();
  }
}
