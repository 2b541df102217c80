package dev.skew.setup.draft;

import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.compose.MachineSize;
import dev.skew.rehearse.compose.ServiceGraph;
import dev.skew.rehearse.init.InitSupport;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Platform;
import dev.skew.rehearse.meter.Units;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Writes the scenario of a call graph, with one failure that reaches the users. */
final class ScenarioText {
  static final String DEFAULT_NAME = "my-system";

  /** Requests per second that are simulated; a higher rate is sampled. */
  private static final double MAX_SIMULATED_RATE = 30;

  /** A failure of a dependency is chosen only if at least this part of the requests needs it. */
  private static final double MIN_IMPACT = 0.3;

  private static final int HEALTHY_SECONDS = 55;
  private static final int FAILING_SECONDS = 110;

  private final List<Node> order;
  private final Nodes nodes;
  private final Load load;
  private final GraphText graph;
  private final ProbeDraft probes;
  private final List<String> incomplete;
  private final YamlWriter yaml = new YamlWriter();

  ScenarioText(List<Node> order, Nodes nodes, Load load, MonitoringDraft monitoring, Notes notes) {
    this.probes = monitoring.probes();
    this.incomplete = monitoring.incompleteMetrics();
    this.order = order;
    this.nodes = nodes;
    this.load = load;
    this.graph = new GraphText(order, load, probes, notes);
  }

  String write(
      Optional<Platform.Layout> layout,
      List<String> zones,
      Map<String, Object> monitoringServers,
      Inventory inventory) {
    Optional<ComposeText> compose =
        inventory
            .compose()
            .filter(any -> layout.isEmpty())
            .map(each -> new ComposeText(each, nodes, order));
    String name = compose.map(ComposeText::scenarioName).orElse(DEFAULT_NAME);
    yaml.source(YamlText.compact(Entries.of("name", name))).put("duration", "5m").blankLine();
    draft();
    topology(layout, zones);
    if (layout.isEmpty()) {
      hosts(inventory.hasDockerRestarts());
    }
    if (!monitoringServers.isEmpty()) {
      yaml.blankLine().comment("The zone of each replica of the monitoring.");
      yaml.source(YamlText.compact(Entries.of("monitoringServers", monitoringServers)));
    }
    order.stream()
        .filter(each -> !each.sections.isEmpty())
        .forEach(each -> yaml.blankLine().source(YamlText.compact(each.sections)));
    graph.write(yaml.blankLine());
    layout.ifPresent(each -> yaml.blankLine().source(each.sections()));
    workloads();
    baseline();
    failure();
    compose.ifPresent(each -> each.write(yaml));
    return yaml.toString();
  }

  private void hosts(boolean hasDockerRestarts) {
    int cores = load.machineCores();
    if (cores == MachineSize.DEFAULT_CORES && !hasDockerRestarts) {
      return;
    }
    Map<String, Object> host = new LinkedHashMap<>();
    yaml.blankLine();
    if (cores > MachineSize.DEFAULT_CORES) {
      yaml.comment("Assumed: enough CPUs for the work of the services, which is CPU time.");
      host.put("cores", cores);
    }
    if (hasDockerRestarts) {
      yaml.comment(
          "Docker restarts a failed container at once. Add the time that yours need to start.");
      host.put("restart", Entries.of("delay", "100ms"));
    }
    yaml.source(YamlText.compact(Entries.of("hosts", Entries.of("default", host))));
  }

  private void draft() {
    Map<String, String> aliases = nodes.aliases();
    List<String> added =
        order.stream().filter(each -> each.isAdded).map(each -> each.name).toList();
    yaml.comment(
        "Remove partial once this describes your whole system"
            + (added.isEmpty() ? "." : ", and from the lists what you have confirmed."));
    yaml.source(
            YamlText.compact(
                Entries.of(
                    "draft",
                    Entries.of(
                        "partial",
                        true,
                        "added",
                        added,
                        "guessed",
                        order.stream().filter(this::isGuessed).map(each -> each.name).toList(),
                        "unreached",
                        order.stream()
                            .filter(each -> !each.isReached)
                            .map(each -> each.name)
                            .toList(),
                        "clustered",
                        order.stream()
                            .filter(Node::isMovedOffPlatform)
                            .map(each -> each.name)
                            .toList(),
                        "names",
                        aliases.isEmpty() ? null : aliases,
                        "incomplete",
                        incomplete))))
        .blankLine();
  }

  private boolean isGuessed(Node node) {
    List<Call> routes = order.get(0).calls();
    boolean hasOpenShare =
        routes.size() > 1
            && routes.stream().anyMatch(each -> each.to == node && !each.isShareStated);
    return (node.hasAssumedRoute && hasOpenShare) || (node.isBackground && !node.calls().isEmpty());
  }

  /** An alert must not be called noisy for a routine that the system cannot have. */
  private void baseline() {
    if (order.stream()
        .filter(each -> !each.isAdded && each.role() != Node.Role.INGRESS)
        .allMatch(each -> each.instances() == 1 && !each.isHosted())) {
      yaml.blankLine()
          .comment(
              "Nothing has a second instance, so restarting a machine is an outage and no routine.");
      yaml.source(YamlText.compact(Entries.of("baseline", Entries.of("rolling-restart", 0))));
    }
  }

  private void topology(Optional<Platform.Layout> layout, List<String> zones) {
    List<Object> groups = new ArrayList<>();
    layout.ifPresent(each -> groups.add(Entries.of("role", each.role(), "count", each.nodes())));
    for (Node node : order) {
      Integer count = node.instances() == 1 ? null : node.instances();
      if (node.role() == Node.Role.SYSTEM) {
        groups.add(Entries.of("role", node.name, "count", count, "regions", node.zones));
      } else if (!node.isHosted()
          && node.server() == node
          && (node.role() != Node.Role.EXTERNAL || count != null)) {
        Map<String, Object> group = ServiceGraph.nodes(node.name, count);
        group.putAll(Entries.of("regions", node.zones));
        groups.add(group);
      }
    }
    if (!probes.isEmpty()) {
      groups.add(ServiceGraph.nodes(probes.prober(), null));
    }
    yaml.begin("topology");
    if (!zones.isEmpty()) {
      yaml.comment(
          "The zones. The nodes of a group take them in turn, unless it has regions of its own.");
      yaml.source(YamlText.compact(Entries.of("regions", zones)));
    }
    yaml.begin("nodes").source(YamlText.compactItems(groups)).end().end();
  }

  private double simulatedRate() {
    return Math.min(load.total(), MAX_SIMULATED_RATE);
  }

  private void workloads() {
    List<Object> workloads = new ArrayList<>();
    for (Node node : order) {
      if (node.role() == Node.Role.INGRESS) {
        double sample = load.rate(node) * simulatedRate() / load.total();
        boolean isSampled = load.total() > MAX_SIMULATED_RATE;
        workloads.add(
            Entries.of(
                "name",
                workloads.isEmpty() ? "users" : node.name + "-users",
                "target",
                "services",
                "entry",
                workloads.isEmpty() && probes.isEmpty() ? null : node.name,
                "start",
                "5s",
                "open",
                ServiceGraph.load(
                    Units.rate(load.rate(node)), isSampled ? Units.rate(sample) : null),
                "mix",
                Entries.of("read", 4, "write", 1),
                "requests",
                Entries.of("timeout", 3 * graph.timeoutSeconds() + "s")));
      }
    }
    yaml.blankLine().begin("workloads").source(YamlText.compactItems(workloads)).end();
  }

  private void failure() {
    Node broken = victim();
    String command =
        broken.role() == Node.Role.SYSTEM
            ? ChaosLine.chaos(NodeFault.Crash.class)
                .with("kind", "kill")
                .on(broken.name + "-0")
                .toString()
            : Plugins.of(InitSupport.class).stream()
                .flatMap(each -> each.failure(broken.name).stream())
                .findFirst()
                .orElseThrow();
    yaml.blankLine().comment("One failure to start with. skew chaos --help lists the others.");
    yaml.begin("timeline")
        .source(
            YamlText.compactItems(List.of(Entries.of("at", "1m", "for", "2m", "fault", command))))
        .end();

    double usual = load.impact(null);
    String healthy = percent(1 - usual - noise(usual, HEALTHY_SECONDS) - 0.01);
    double impact = load.impact(broken);
    String failing = percent(1 - 0.8 * impact + noise(impact, FAILING_SECONDS));
    List<Object> expectations =
        List.of(
            success("at-least", healthy, "", "1m"),
            success("at-most", failing, "1m5s", "2m55s"),
            success("at-least", healthy, "4m", ""));
    yaml.blankLine().comment("Requests succeed, fail while " + broken.name + " does, and recover.");
    yaml.begin("expect").source(YamlText.compactItems(expectations)).end();
  }

  /** The dependency that most requests need, preferably an application with many callers. */
  private Node victim() {
    List<Node> candidates =
        order.stream()
            .filter(
                each ->
                    each.role() == Node.Role.APPLICATION
                        || each.role() == Node.Role.STAND_IN
                        || recoversAtOnce(each))
            .toList();
    Map<Node, Long> percents = new HashMap<>(); // never iterated
    candidates.forEach(each -> percents.put(each, Math.round(100 * load.impact(each))));
    Predicate<Node> isFront =
        node ->
            order.stream().anyMatch(each -> each.role() == Node.Role.INGRESS && each.calls(node));
    return candidates.stream()
        .max(
            Comparator.comparing(
                    (Node each) ->
                        !isFront.test(each) && percents.getOrDefault(each, 0L) >= 100 * MIN_IMPACT)
                .thenComparing(each -> percents.getOrDefault(each, 0L))
                .thenComparing(each -> each.role() == Node.Role.APPLICATION)
                .thenComparing(each -> order.stream().filter(caller -> caller.calls(each)).count())
                .thenComparing(each -> -order.indexOf(each)))
        .orElseThrow();
  }

  /** A failover, or a health check that calls the database, would make the outcome uncertain. */
  private boolean recoversAtOnce(Node node) {
    return node.role() == Node.Role.SYSTEM
        && Pools.isPooled(node.name)
        && node.instances() == 1
        && order.stream()
            .noneMatch(
                each -> each.isUsedBySystem || (each.calls(node) && each.runtime.isPresent()));
  }

  /** Four standard deviations of a fraction of the requests in a window. */
  private double noise(double fraction, int seconds) {
    return 4 * Math.sqrt(Math.max(0, fraction * (1 - fraction)) / (simulatedRate() * seconds));
  }

  private static String percent(double fraction) {
    return Math.max(0, Math.min(100, Math.round(100 * fraction))) + "%";
  }

  private static Object success(String comparator, String value, String start, String end) {
    return Entries.of(
        "measure", "request-success",
        "comparator", comparator,
        "value", value,
        "start", start,
        "end", end);
  }
}
