package dev.skew.rehearse.incident.metrics;

import static dev.skew.rehearse.incident.metrics.MetricNames.UNAME;

import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The servers in recorded metrics.
 *
 * @param isResampled whether timestamps are the steps of a range query instead of scrape times
 * @param ignoredHosts instances of node_exporter that belong to no server
 */
record ServerInventory(
    List<RecordedServer> servers, boolean isResampled, List<String> ignoredHosts) {
  private static final int MAX_SERVERS = 50;
  private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
  private static final Pattern IP_ADDRESS = Pattern.compile("[\\d.]+|.*:.*");

  /** Can be empty. Without servers, it has the hosts if they are wanted. */
  static ServerInventory of(RecordedMetrics metrics, boolean wantsHosts) {
    List<RecordedTarget> raw =
        RecordedTarget.all(metrics.series(), metrics.fromMillis(), metrics.toMillis());
    boolean isResampled =
        !raw.isEmpty() && raw.stream().allMatch(each -> isInStep(each, raw.get(0)));
    List<RecordedTarget> targets =
        raw.stream()
            .map(each -> isResampled ? each.withoutRepeats() : each)
            .filter(RecordedTarget::isPresent)
            .sorted(Comparator.comparing(ServerInventory::sortKey))
            .toList();
    List<RecordedTarget> hosts = targets.stream().filter(ServerRole.HOST::exports).toList();
    List<RecordedServer> servers = new ArrayList<>();
    for (ServerRole role : ServerRole.BY_NAME) {
      List<RecordedTarget> members = members(metrics.source(), role, targets);
      for (int i = 0; i < members.size(); i++) {
        RecordedTarget each = members.get(i);
        servers.add(
            new RecordedServer(
                role.name() + "-" + i, role, each, prefix -> beside(each, prefix, targets)));
      }
    }
    if (servers.isEmpty() && wantsHosts) {
      requireWithinLimit(metrics.source(), "hosts", hosts);
      for (RecordedTarget each : hosts) {
        String name = ServerRole.HOST.name() + "-" + servers.size();
        servers.add(new RecordedServer(name, ServerRole.HOST, each, prefix -> each));
      }
    }
    List<RecordedTarget> ignored = new ArrayList<>(hosts);
    servers.forEach(each -> ignored.remove(each.host()));
    return new ServerInventory(
        servers, isResampled, ignored.stream().map(RecordedTarget::instance).toList());
  }

  /** Prometheus spreads scrapes over the interval, so targets share timestamps only in a query. */
  private static boolean isInStep(RecordedTarget target, RecordedTarget first) {
    LongPredicate isStep = time -> (time - first.scrapes().time(0)) % first.intervalMillis() == 0;
    return target.scrapes().without(isStep).isEmpty();
  }

  static MetricsException noServers(String source) {
    List<AnalysisSpec> specs = ServerRole.BY_NAME.stream().map(ServerRole::spec).toList();
    return new MetricsException(
        "%s: no target has two scrapes of %s or node_exporter metrics in this period; include series such as %s, or the request metrics of services"
            .formatted(
                source,
                specs.stream().map(spec -> spec.product).collect(Collectors.joining(", ")),
                specs.stream()
                    .flatMap(spec -> spec.metrics.stream().limit(1))
                    .limit(2)
                    .collect(Collectors.joining(" or "))));
  }

  /** Orders numbers by value, so that db10 follows db9. */
  private static String sortKey(RecordedTarget target) {
    return NUMBER
        .matcher(target.labels().get("pod") + " " + target.instance())
        .replaceAll(number -> "0".repeat(18 - number.group().length()) + number.group());
  }

  private static List<RecordedTarget> members(
      String source, ServerRole role, List<RecordedTarget> targets) {
    List<RecordedTarget> members = new ArrayList<>(targets.stream().filter(role::exports).toList());
    requireOneCluster(source, role, members);
    requireWithinLimit(source, role.name() + " servers", members);
    members.sort(Comparator.comparing(role.spec().startsAsReplica::test));
    return members;
  }

  private static void requireOneCluster(
      String source, ServerRole role, List<RecordedTarget> members) {
    Set<String> clusters = new TreeSet<>();
    members.forEach(each -> clusters.add(RecordedTarget.group(each.labels()).toString()));
    // Some configurations have one job per server.
    if (clusters.size() > 1 && clusters.size() < members.size()) {
      throw new MetricsException(
          "%s: found %d %s clusters (%s); select one with --match LABEL=REGEX"
              .formatted(source, clusters.size(), role.name(), String.join(", ", clusters)));
    }
    List<Set<String>> views =
        members.stream().map(role.spec().knownMembers).filter(ids -> ids.size() > 1).toList();
    if (views.stream().anyMatch(ids -> Collections.disjoint(ids, views.get(0)))) {
      throw new MetricsException(
          "%s: the %s members form several clusters; select one with --match LABEL=REGEX"
              .formatted(source, role.name()));
    }
  }

  private static void requireWithinLimit(String source, String noun, List<RecordedTarget> targets) {
    if (targets.size() > MAX_SERVERS) {
      throw new MetricsException(
          "%s: found %d %s, and the limit is %d; select some with --match instance=REGEX"
              .formatted(source, targets.size(), noun, MAX_SERVERS));
    }
  }

  private static RecordedTarget beside(
      RecordedTarget server, String prefix, List<RecordedTarget> targets) {
    List<String> names = machineNames(server);
    List<RecordedTarget> matches =
        targets.stream()
            .filter(
                each -> each.hasPrefix(prefix) && !Collections.disjoint(names, machineNames(each)))
            .toList();
    return matches.size() == 1 ? matches.get(0) : RecordedTarget.NONE;
  }

  private static List<String> machineNames(RecordedTarget target) {
    List<String> names = new ArrayList<>(target.values(UNAME, "nodename"));
    names.add(RecordedTarget.host(target.instance()));
    List.of("node", "host", "hostname").forEach(label -> names.add(target.labels().get(label)));
    names.removeIf(String::isEmpty);
    return names.stream().map(ServerInventory::shortName).toList();
  }

  /** A host name without its domain. */
  static String shortName(String host) {
    return IP_ADDRESS.matcher(host).matches() ? host : host.replaceFirst("\\..*", "");
  }

  List<RecordedServer> of(ServerRole role) {
    return servers.stream().filter(each -> each.role().equals(role)).toList();
  }

  /** The roles that have servers, in the order of the servers. */
  List<ServerRole> roles() {
    return servers.stream().map(RecordedServer::role).distinct().toList();
  }

  RecordedCluster cluster(ServerRole role) {
    return new RecordedCluster(of(role), firstMillis(), intervalMillis());
  }

  /** The other servers of the same system. */
  List<RecordedServer> peers(RecordedServer server) {
    return cluster(server.role()).peers(server);
  }

  /** Runs the detectors of a stage for each system that has servers. */
  void detect(Detector.Stage stage, DetectorResults results) {
    for (ServerRole role : ServerRole.SYSTEMS) {
      if (!of(role).isEmpty()) {
        role.spec().detectors.stream()
            .filter(each -> each.getKey() == stage)
            .forEach(each -> each.getValue().detect(cluster(role), results));
      }
    }
  }

  long firstMillis() {
    return servers.stream().mapToLong(each -> each.target().scrapes().time(0)).min().orElseThrow();
  }

  long lastMillis() {
    return servers.stream()
        .map(each -> each.target().scrapes())
        .mapToLong(scrapes -> scrapes.time(scrapes.size() - 1))
        .max()
        .orElseThrow();
  }

  /** The longest scrape interval of any server. */
  long intervalMillis() {
    return servers.stream().mapToLong(RecordedServer::intervalMillis).max().orElseThrow();
  }

  /** The servers that a simulation has, sampled at the times of the recorded scrapes. */
  ServerInventory inSimulation(SeriesSource simulated, boolean isRelabeled) {
    List<RecordedTarget> targets = RecordedTarget.all(simulated, Long.MIN_VALUE, Long.MAX_VALUE);
    List<RecordedServer> counterparts = new ArrayList<>();
    for (RecordedServer each : servers) {
      counterparts.add(
          new RecordedServer(
              each.name(),
              each.role(),
              counterpart(each, each.role().spec().prefix, each.target(), targets, isRelabeled),
              prefix -> counterpart(each, prefix, each.beside(prefix), targets, isRelabeled)));
    }
    counterparts.removeIf(each -> !each.target().isPresent());
    return new ServerInventory(counterparts, /* isResampled= */ false, List.of());
  }

  private static RecordedTarget counterpart(
      RecordedServer server,
      String prefix,
      RecordedTarget recorded,
      List<RecordedTarget> targets,
      boolean isRelabeled) {
    Predicate<RecordedTarget> isSame =
        isRelabeled
            ? each -> each.instance().equals(recorded.instance())
            : each -> RecordedTarget.host(each.instance()).equals(server.name());
    return targets.stream()
        .filter(each -> each.hasPrefix(prefix) && isSame.test(each))
        .findFirst()
        .map(each -> each.sampledAt(recorded.scrapes()))
        .orElse(RecordedTarget.NONE);
  }
}
