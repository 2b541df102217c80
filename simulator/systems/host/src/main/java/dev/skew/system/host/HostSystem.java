package dev.skew.system.host;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.text.BundledText;
import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.lint.MetricFacts;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogSource;
import dev.skew.observe.table.SiteTables;
import dev.skew.observe.table.TableAgent;
import dev.skew.observe.table.TableSource;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.catalog.CatalogSource;
import dev.skew.rehearse.incident.draft.VocabularySource;
import dev.skew.rehearse.lever.LeverProvider;
import dev.skew.rehearse.lever.LeverSource;
import dev.skew.rehearse.monitor.MachineExporter;
import dev.skew.rehearse.scenario.ClockSettings;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.ToolProvider;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.PlannedSystem.Subject;
import dev.skew.rehearse.tune.Rewrite;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.system.host.exporter.ResourceExporter;
import dev.skew.system.host.tools.HostTools;
import dev.skew.world.clock.TimeSources;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.nemesis.RemedyEvent;
import dev.skew.world.fault.spi.AimedFault;
import dev.skew.world.fault.spi.FaultProvider;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Words;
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
        LeverProvider,
        CatalogSource,
        MachineExporter,
        LogSource,
        MetricFacts,
        TableSource,
        ToolProvider,
        TuningSupport,
        VocabularySource {

  @Override
  public String name() {
    return "node";
  }

  @Override
  public String knownMetrics() {
    return BundledText.read(HostSystem.class, "known-metrics.txt");
  }

  @Override
  public int order() {
    return 0;
  }

  @Override
  public List<FaultType<?>> faults() {
    return Declared.FAULTS;
  }

  @Override
  public List<String> faultCatalogs() {
    return List.of("faults.yaml", "clock-faults.yaml", "network-faults.yaml");
  }

  @Override
  public LeverSource levers() {
    return new HostLevers(name());
  }

  @Override
  public Optional<String> vocabularyFile() {
    return Optional.of("vocabulary.yaml");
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
    if (event instanceof RemedyEvent remedy) {
      LogLine.Level level =
          event instanceof RemedyEvent.CheckPassed ? LogLine.Level.INFO : LogLine.Level.WARN;
      return Optional.of(
          new LogLine(remedy.checker(), level, remedy.remedy(), remedy.message(), event));
    }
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
  public List<CatalogEvent> routines() {
    return HostRoutines.all();
  }

  @Override
  public List<Rewrite> rewrites() {
    return HostRewrites.all();
  }

  @Override
  public List<PlannedSystem> plans() {
    return List.of(
        PlannedSystem.ofCatalog(this, Subject.CLOCKS, ScrapeJob.NODE, "clock-faults.yaml"),
        PlannedSystem.ofCatalog(this, Subject.HOSTS, ScrapeJob.NODE, "faults.yaml"));
  }

  @Override
  public List<AimedFault> aimedFaults(FaultScope scope) {
    return AimedFaults.of(scope);
  }

  /** Completes the declarations once, on first use. */
  private static final class Declared {
    static final List<FaultType<?>> FAULTS =
        Stream.<List<FaultType<?>>>of(
                NetworkFaults.ALL,
                onServers(NodeFaults.ALL),
                onServers(List.of(Replacement.TYPE)),
                List.of(ByzantineFault.TYPE),
                onServers(HostFaults.ALL),
                onServers(NicFaults.ALL),
                onServers(HostRepairs.ALL),
                onServers(FileActions.ALL),
                onServers(NetworkActions.ALL),
                onServers(UnitActions.ALL),
                onServers(HostSettingActions.ALL),
                onServers(List.of(FileWrites.TYPE)),
                List.of(Escalations.TYPE, DamageReports.TYPE),
                TimeFaults.ALL,
                List.of(ScrapeFaults.DROP, ScrapeFaults.DUPLICATE, ScrapeFaults.LINGER),
                MonitoringFaults.ALL,
                RemedyCommands.ALL,
                SilenceCommands.ALL)
            .flatMap(List::stream)
            .toList();

    private static List<FaultType<?>> onServers(List<FaultType<?>> types) {
      for (FaultType<?> each : types) {
        each.requiring(
            (fault, nodes, choices) -> NodeFaults.refuseClients(fault, choices.scope(), nodes));
      }
      return types;
    }
  }
}
