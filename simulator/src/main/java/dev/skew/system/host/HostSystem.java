package dev.skew.system.host;

import static dev.skew.rehearse.tune.PlannedFault.once;
import static dev.skew.rehearse.tune.PlannedFault.repeated;
import static dev.skew.rehearse.tune.PlannedFault.sustained;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.kernel.TraceEvent;
import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogSource;
import dev.skew.observe.table.SiteTables;
import dev.skew.observe.table.TableAgent;
import dev.skew.observe.table.TableSource;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.catalog.CatalogSource;
import dev.skew.rehearse.monitor.MachineExporter;
import dev.skew.rehearse.scenario.ClockSettings;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.ToolProvider;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.PlannedSystem.Subject;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.system.host.exporter.ResourceExporter;
import dev.skew.system.host.tools.HostTools;
import dev.skew.world.clock.TimeSources;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NodeFault.Crash;
import dev.skew.world.fault.NodeSelector.Count;
import dev.skew.world.fault.TimeFault.Drift;
import dev.skew.world.fault.TimeFault.Jump;
import dev.skew.world.fault.TimeSourceFault;
import dev.skew.world.fault.spi.FaultProvider;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Words;
import dev.skew.world.host.HostFault.ConnectionFlood;
import dev.skew.world.host.HostFault.CpuHog;
import dev.skew.world.host.HostFault.DescriptorLeak;
import dev.skew.world.host.HostFault.InodeLeak;
import dev.skew.world.host.HostFault.IoHog;
import dev.skew.world.host.HostFault.LogGrowth;
import dev.skew.world.host.HostFault.MemoryLeak;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Machines, links and clocks; it has no servers of its own, so it implements only some system
 * interfaces.
 */
public final class HostSystem
    implements FaultProvider,
        CatalogSource,
        MachineExporter,
        LogSource,
        TableSource,
        ToolProvider,
        TuningSupport {

  @Override
  public String name() {
    return "node";
  }

  @Override
  public int order() {
    return 0;
  }

  @Override
  public List<FaultType<?>> faults() {
    return Stream.<List<FaultType<?>>>of(
            NetworkFaults.ALL,
            NodeFaults.ALL,
            List.of(ByzantineFault.TYPE),
            HostFaults.ALL,
            NicFaults.ALL,
            HostRepairs.ALL,
            NetworkActions.ALL,
            UnitActions.ALL,
            List.of(FileWrites.TYPE, Escalations.TYPE),
            TimeFaults.ALL)
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public Map<String, Function<Words, List<Fault>>> hostCommands() {
    Map<String, Function<Words, List<Fault>>> commands = new LinkedHashMap<>();
    commands.put("tc", NetemCommand::parse);
    commands.put("iptables", FirewallCommand::parse);
    commands.put("date", ClockCommands::date);
    commands.put("ntpdate", ClockCommands::ntpdate);
    commands.put("systemctl", ClockCommands::systemctl);
    return commands;
  }

  @Override
  public Exporter exporter(Cluster cluster, Cluster.Host host, MachineClock clock) {
    Exporter clocks =
        new ClockCollectors(host.handle(), clock, cluster.clocks().daemonOf(host.id()));
    Exporter resources = new ResourceExporter(host.id().name(), cluster.operatingSystem(host.id()));
    return sink -> {
      clocks.collect(sink);
      resources.collect(sink);
    };
  }

  @Override
  public Optional<LogLine> logLine(TraceEvent event) {
    return Optional.ofNullable(HostLogLines.of(event));
  }

  @Override
  public TableAgent tableAgent(SiteTables site) {
    return new TimeAgent();
  }

  @Override
  public List<ToolSpec> tools() {
    return HostTools.ALL;
  }

  @Override
  public List<FileSource> files(ToolSpec.Session session) {
    return HostTools.files(session.hosts());
  }

  @Override
  public List<Labels> failureSeries(Scenario scenario, String node) {
    ClockSettings clocks = scenario.machinery().clocks();
    ClockSettings.Ntp ntp = clocks.of(node).ntp();
    if (!ntp.enabled() || ntp.daemon() != ClockSettings.Daemon.CHRONY) {
      return List.of();
    }
    // Addresses are assigned in the order in which the nodes declare their servers.
    TimeSources sources = new TimeSources();
    for (var member : scenario.topology().members()) {
      for (var server : clocks.of(member.id().name()).ntp().servers()) {
        sources.declare(server.name(), server.stratum(), 0);
      }
    }
    return ntp.servers().stream()
        .flatMap(
            server -> ChronyExporter.stateSeries(sources.resolve(server.name()).server()).stream())
        .toList();
  }

  @Override
  public List<PlannedSystem> plans() {
    return List.of(
        clockPlan(),
        PlannedSystem.of(
            Subject.HOSTS,
            ScrapeJob.NODE,
            sustained(
                "host-down", "one of three hosts is down", chaos(Crash.class).on(new Count(1))),
            repeated(
                "host-reboot-loop",
                "one host is down for 45s every 2m",
                chaos(Crash.class).on("api-gw-0").lasting(Duration.ofSeconds(45)),
                "2m"),
            sustained(
                "host-cpu-saturated",
                "a runaway process keeps all CPUs of one host busy",
                chaos(CpuHog.class).on(new Count(1))),
            sustained(
                "host-disk-saturated",
                "a backup saturates the disk of one host",
                chaos(IoHog.class).on(new Count(1))),
            sustained(
                "host-memory-exhausted",
                "a process holds almost all memory of one host",
                chaos(MemoryLeak.class)
                    .with("rate", "100MiB/s")
                    .with("limit", "15800MiB")
                    .on(new Count(1))),
            sustained(
                "host-oom-loop",
                "one server leaks memory and is killed about every minute",
                chaos(MemoryLeak.class)
                    .with("process", "server")
                    .with("rate", "1GiB/s")
                    .on(new Count(1))),
            sustained(
                "host-disk-filling",
                "a log fills the disk of one host",
                chaos(LogGrowth.class).with("rate", "400MiB/s").on(new Count(1))),
            sustained(
                "host-inodes-exhausted",
                "small files use up the inodes of one host",
                chaos(InodeLeak.class).with("rate", "30000/s").on(new Count(1))),
            sustained(
                "host-files-exhausted",
                "a process uses up the file descriptors of one host",
                chaos(DescriptorLeak.class).with("rate", "5000/s").on(new Count(1))),
            sustained(
                "host-conntrack-full",
                "short connections fill the tracking table of one host",
                chaos(ConnectionFlood.class).with("rate", "3000/s").on(new Count(1))),
            sustained(
                "host-nic-errors",
                "the interface of one host loses 5% of its frames",
                chaos(NicFaults.Errors.class).on(new Count(1)))));
  }

  private static PlannedSystem clockPlan() {
    return PlannedSystem.of(
        Subject.CLOCKS,
        ScrapeJob.NODE,
        sustained(
            "clock-drift",
            "one clock gains 50ms per minute, more than NTP can slew",
            chaos(Drift.class).with("rate", "+50ms/min").on(new Count(1))),
        once(
            "clock-step",
            "one clock jumps 5m ahead, until NTP corrects it",
            chaos(new Jump(Duration.ofMinutes(5))).on(new Count(1))),
        once(
            "clock-unsynchronized",
            "one clock jumps 30m ahead, which makes ntpd exit",
            chaos(new Jump(Duration.ofMinutes(30))).on(new Count(1))),
        sustained(
            "time-source-wrong",
            "the only NTP server is 30s ahead, and all clocks follow it",
            chaos(TimeSourceFault.class)
                .with("name", "pool.ntp.org")
                .with("state", "wrong")
                .with("error", "+30s")));
  }
}
