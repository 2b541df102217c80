package dev.skew.system.host;

import dev.skew.rehearse.lever.FaultHit;
import dev.skew.rehearse.lever.Lever;
import dev.skew.rehearse.scenario.HostSettings;
import dev.skew.system.host.tools.HostAction;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.Quantities;
import dev.skew.world.host.HostFault;
import dev.skew.world.host.HostSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** The resources of the machines on which a process takes too much. */
record ResourceLevers(FaultHit hit, HostSettings hosts) {
  private static final String ONLY_DELAYS = "It only buys time while the growth goes on.";

  List<Lever> all() {
    Fault fault = hit.fault();
    Lever stop = Lever.ofVerbs(HostAction.Stop.class, HostAction.Restart.class);
    if (fault instanceof HostFault.LogGrowth || fault instanceof HostFault.InodeLeak) {
      return disks(stop);
    }
    if (fault instanceof HostFault.MemoryLeak) {
      return memory(stop);
    }
    if (fault instanceof HostFault.CpuHog) {
      return List.of(
          resource(
                  "maxProcessCpus",
                  HostSpec::maxProcessCpus,
                  host -> Quantities.number(host.cores() / 4.0),
                  "Limits each process beside the server to a quarter of the CPUs.",
                  "Such processes take longer, even while CPUs are idle.")
              .offeredIf(machines().allMatch(host -> host.maxProcessCpus() == 0)),
          resource(
                  "cores",
                  HostSpec::cores,
                  host -> 2 * host.cores(),
                  "Doubles the CPUs.",
                  "Larger machines.")
              .offeredIf(machines().allMatch(host -> host.cores() <= 64)),
          stop);
    }
    if (fault instanceof HostFault.DescriptorLeak leak) {
      return List.of(
          leak.process().equals(HostFault.SERVER)
              ? limit("maxServerFiles", HostSpec::maxServerFiles, "the server's open files")
              : limit("maxFiles", HostSpec::maxFiles, "open files"),
          stop);
    }
    if (fault instanceof HostFault.ConnectionFlood) {
      return List.of(
          limit("maxConnections", HostSpec::maxConnections, "tracked connections"), stop);
    }
    return fault instanceof HostFault ? List.of(stop) : List.of();
  }

  /** More CPUs. Their number cannot be tested if a command takes them away again. */
  Lever againstLoad(List<Resize> commands) {
    return resource(
            "cores",
            HostSpec::cores,
            host -> 4 * host.cores(),
            "Quadruples the CPUs.",
            "Larger machines.")
        .offeredIf(machines().allMatch(host -> host.cores() <= 32))
        .linkedIf(
            machines()
                .allMatch(host -> commands.stream().allMatch(each -> each.cores() > host.cores())));
  }

  private List<Lever> disks(Lever stop) {
    return List.of(
        resource(
            "disk",
            HostSpec::diskBytes,
            host -> Quantities.size(2 * host.diskBytes()),
            "Doubles the disk.",
            "More storage. " + ONLY_DELAYS),
        resource(
                "dataDisk",
                HostSpec::dataDiskBytes,
                host -> Quantities.size(host.diskBytes()),
                "Keeps the server's data on a filesystem of its own.",
                "One more volume for each machine.")
            .offeredIf(machines().allMatch(host -> host.dataDiskBytes() == 0)),
        Lever.ofVerbs(
            HostAction.FreeDisk.class,
            HostAction.Truncate.class,
            HostAction.Remove.class,
            HostAction.Move.class),
        stop);
  }

  private List<Lever> memory(Lever stop) {
    return List.of(
        resource(
            "memory",
            HostSpec::memoryBytes,
            host -> Quantities.size(2 * host.memoryBytes()),
            "Doubles the memory.",
            "Larger machines. " + ONLY_DELAYS),
        resource(
                "restart",
                HostSpec::restart,
                host -> "{onFailure: true, delay: 1s, maxDelay: 5s}",
                "Restarts a killed server within seconds.",
                "A server that keeps failing restarts in a tight loop.")
            .offeredIf(machines().anyMatch(ResourceLevers::restartsSlowly)),
        stop);
  }

  private Lever limit(String name, ToIntFunction<HostSpec> value, String subject) {
    return resource(
        name,
        value::applyAsInt,
        host -> 4 * value.applyAsInt(host),
        "Quadruples the limit of " + subject + ".",
        "More kernel memory. " + ONLY_DELAYS);
  }

  /**
   * Offers to change the default of a resource or, if a machine overrides it, that of each machine.
   */
  private Lever resource(
      String name,
      Function<HostSpec, Object> current,
      Function<HostSpec, Object> offered,
      String meaning,
      String price) {
    List<String> keys = new ArrayList<>();
    Lever.Choice choice = new Lever.Choice(List.of(), meaning, price);
    for (String node : nodes()) {
      String key = "hosts.byNode." + node + "." + name;
      keys.add(key);
      choice = choice.and(key, offered.apply(hosts.of(node)));
    }
    if (machines().map(current).allMatch(current.apply(hosts.standard())::equals)) {
      String key = "hosts.default." + name;
      keys.add(0, key);
      choice = Lever.Choice.of(key, offered.apply(hosts.of(nodes().get(0))), meaning, price);
    }
    return Lever.of(keys.toArray(String[]::new)).offer(choice);
  }

  private static boolean restartsSlowly(HostSpec host) {
    return !host.restart().onFailure() || host.restart().maxDelay().toSeconds() > 5;
  }

  private List<String> nodes() {
    return hit.nodes().stream().map(node -> node.id().name()).toList();
  }

  private Stream<HostSpec> machines() {
    return nodes().stream().map(hosts::of);
  }
}
