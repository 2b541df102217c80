package dev.skew.system.host;

import static dev.skew.world.fault.spi.FaultType.Layer.MACHINE;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.Arguments;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.Verb;
import dev.skew.world.host.HostFault;
import dev.skew.world.host.HostFault.ConnectionFlood;
import dev.skew.world.host.HostFault.CpuHog;
import dev.skew.world.host.HostFault.DescriptorLeak;
import dev.skew.world.host.HostFault.InodeLeak;
import dev.skew.world.host.HostFault.IoHog;
import dev.skew.world.host.HostFault.LogGrowth;
import dev.skew.world.host.HostFault.MemoryLeak;
import dev.skew.world.host.Neighbor;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** The {@code chaos host} faults: processes that exhaust a resource. */
final class HostFaults {

  private static final String IN_SERVER = "; \"server\" puts the leak in the server";

  private static final Flag<Integer> THREADS = Flag.count("threads", 16, "number of busy threads");
  private static final Flag<Integer> DEPTH =
      Flag.count("depth", 32, "number of 1 MiB reads in flight");
  private static final Flag<Double> BYTE_RATE =
      new Flag<>(
          "rate",
          "SIZE/TIME",
          HostFaults::byteRate,
          HostFaults::byteRate,
          null,
          "growth, such as 10MiB/s or 2GiB/h");
  private static final Flag<Long> BYTE_LIMIT =
      Flag.size("limit", 0L, "size at which it stops; 0B for no limit");
  private static final Flag<Double> COUNT_RATE =
      new Flag<>(
          "rate",
          "COUNT/TIME",
          Quantities::frequency,
          Quantities::frequency,
          null,
          "how many it opens, such as 200/s");
  private static final Flag<Integer> COUNT_LIMIT =
      Flag.count("limit", 0, "count at which it stops; 0 for no limit");

  static final List<FaultType<?>> ALL =
      List.of(
          startsProcess(
                  FaultType.on(MACHINE, "host", "cpu-hog", CpuHog.class)
                      .with(THREADS, CpuHog::threads),
                  process("report-job", ""),
                  "start a process that keeps the CPUs busy",
                  (process, args) -> new CpuHog(process, args.get(THREADS)))
              .phrase("keep the CPUs busy with the process {process}[, in {threads} threads]"),
          startsProcess(
                  FaultType.on(MACHINE, "host", "io-hog", IoHog.class).with(DEPTH, IoHog::depth),
                  process("backup", ""),
                  "start a process that saturates the disk",
                  (process, args) -> new IoHog(process, args.get(DEPTH)))
              .phrase(
                  "saturate the disk with the process {process}[, at a queue depth of {depth}]"),
          startsProcess(
                  inBytes("memory-leak", MemoryLeak.class),
                  process("metrics-agent", IN_SERVER),
                  "leak memory until the OOM killer acts",
                  (process, args) ->
                      new MemoryLeak(process, args.get(BYTE_RATE), args.get(BYTE_LIMIT)))
              .phrase("leak memory at {rate}[ in the process {process}][, up to {limit}]"),
          startsProcess(
                  inBytes("log-growth", LogGrowth.class),
                  process("audit-agent", ""),
                  "fill the root filesystem with a log file",
                  (process, args) ->
                      new LogGrowth(process, args.get(BYTE_RATE), args.get(BYTE_LIMIT)))
              .phrase(
                  "fill the root filesystem with a log file[ of {process}] at {rate}"
                      + "[, up to {limit}]"),
          startsProcess(
                  counted("inode-leak", InodeLeak.class),
                  process("mailer", ""),
                  "use up the inodes of the root filesystem",
                  (process, args) ->
                      new InodeLeak(process, args.get(COUNT_RATE), args.get(COUNT_LIMIT)))
              .phrase("use up inodes at {rate}[ in the process {process}][, up to {limit}]"),
          startsProcess(
                  counted("fd-leak", DescriptorLeak.class),
                  process("log-shipper", IN_SERVER),
                  "leak file descriptors",
                  (process, args) ->
                      new DescriptorLeak(process, args.get(COUNT_RATE), args.get(COUNT_LIMIT)))
              .phrase(
                  "leak file descriptors at {rate}[ in the process {process}][, up to {limit}]"),
          startsProcess(
                  FaultType.on(MACHINE, "host", "connection-flood", ConnectionFlood.class)
                      .with(COUNT_RATE, ConnectionFlood::perSecond),
                  process("prober", ""),
                  "fill the connection tracking table",
                  (process, args) -> new ConnectionFlood(process, args.get(COUNT_RATE)))
              .phrase("fill the connection tracking table at {rate}[ from the process {process}]"));

  private HostFaults() {}

  /** The model of a scenario file that is being read, or of a run. */
  static Model modelOf(FaultScope scope) {
    return scope instanceof Names file
        ? file.model()
        : scope.find(Cluster.class).orElseThrow().scenario().model();
  }

  static OperatingSystem host(ActiveFault<?> active, NodeId node) {
    return active.get(Cluster.class).operatingSystem(node);
  }

  private static Flag<String> process(String fallback, String helpSuffix) {
    return Flag.name("process", "name of the process" + helpSuffix).withDefault(fallback);
  }

  private static <F extends HostFault.Growth> Verb.Builder<F> inBytes(String name, Class<F> type) {
    return FaultType.on(MACHINE, "host", name, type)
        .with(BYTE_RATE, F::perSecond)
        .with(BYTE_LIMIT, F::limit);
  }

  private static <F extends HostFault.Growth> Verb.Builder<F> counted(String name, Class<F> type) {
    return FaultType.on(MACHINE, "host", name, type)
        .with(COUNT_RATE, F::perSecond)
        .with(COUNT_LIMIT, fault -> (int) fault.limit());
  }

  private static <F extends HostFault> FaultType<F> startsProcess(
      Verb.Builder<F> builder,
      Flag<String> process,
      String summary,
      BiFunction<String, Arguments, F> make) {
    return builder
        .with(process, F::process)
        .make(summary, args -> make.apply(args.get(process), args))
        .select(NeededEffect::machines)
        .refuse(HostFaults::refuseDuplicateProcess)
        .apply(active -> start(active, !active.fault().process().equals(process.fallback())));
  }

  private static Optional<Reason> refuseDuplicateProcess(ActiveFault<? extends HostFault> active) {
    String name = active.fault().process();
    return NodeFaults.refuseFirst(
        active,
        node -> runs(host(active, node), name),
        node -> HostReason.PROCESS_EXISTS.with(node, name));
  }

  private static boolean runs(OperatingSystem host, String name) {
    return name.equals(host.unit())
        || host.neighbors().stream()
            .anyMatch(each -> !each.isInServer() && each.name().equals(name));
  }

  private static void start(ActiveFault<? extends HostFault> active, boolean isNamed) {
    List<Runnable> removals = new ArrayList<>();
    for (NodeId node : active.nodes()) {
      OperatingSystem host = host(active, node);
      Runnable release = () -> active.release(List.of(node));
      Neighbor neighbor =
          isNamed ? host.start(active.fault(), release) : host.takeOver(active.fault(), release);
      removals.add(() -> host.remove(neighbor));
    }
    active.onEnd(() -> removals.forEach(Runnable::run));
  }

  private static double byteRate(String text) {
    int slash = text.indexOf('/');
    if (slash < 0 || !text.substring(slash).matches("/(s|min|h)")) {
      throw new IllegalArgumentException(
          "must be a size per s, min or h, such as 10MiB/s, got " + text);
    }
    return Quantities.frequency(Quantities.size(text.substring(0, slash)) + text.substring(slash));
  }

  /** Formats a rate in the shortest unit of time that gives whole bytes. */
  private static String byteRate(double perSecond) {
    long perHour = Math.round(perSecond * 3600);
    if (perHour % 3600 == 0) {
      return Quantities.size(perHour / 3600) + "/s";
    }
    return perHour % 60 == 0
        ? Quantities.size(perHour / 60) + "/min"
        : Quantities.size(perHour) + "/h";
  }
}
