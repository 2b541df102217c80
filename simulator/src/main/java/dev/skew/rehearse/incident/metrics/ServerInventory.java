package dev.skew.rehearse.incident.metrics;

import static dev.skew.rehearse.incident.metrics.MetricNames.ACTIVE_PEERS;
import static dev.skew.rehearse.incident.metrics.MetricNames.IO_RUNNING;
import static dev.skew.rehearse.incident.metrics.MetricNames.LAG;
import static dev.skew.rehearse.incident.metrics.MetricNames.READ_ONLY;
import static dev.skew.rehearse.incident.metrics.MetricNames.RECEIVED;
import static dev.skew.rehearse.incident.metrics.MetricNames.UNAME;

import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

  static ServerInventory of(RecordedMetrics metrics) {
    List<RecordedTarget> raw =
        RecordedTarget.all(metrics.series(), metrics.fromMillis(), metrics.toMillis());
    boolean isResampled = Resampling.isResampled(raw);
    List<RecordedTarget> targets =
        raw.stream()
            .map(each -> isResampled ? Resampling.withoutRepeats(each) : each)
            .filter(RecordedTarget::isPresent)
            .sorted(Comparator.comparing(ServerInventory::sortKey))
            .toList();
    List<RecordedTarget> hosts = targets.stream().filter(ServerRole.HOST::exports).toList();
    List<RecordedServer> servers = new ArrayList<>();
    for (ServerRole role : List.of(ServerRole.ETCD, ServerRole.MYSQL, ServerRole.STORE)) {
      List<RecordedTarget> members = members(metrics.source(), role, targets);
      for (int i = 0; i < members.size(); i++) {
        RecordedTarget each = members.get(i);
        servers.add(new RecordedServer(role.label() + "-" + i, role, each, hostOf(each, hosts)));
      }
    }
    if (servers.isEmpty()) {
      requireWithinLimit(metrics.source(), "hosts", hosts);
      hosts.forEach(
          each ->
              servers.add(
                  new RecordedServer(
                      ServerRole.HOST.label() + "-" + servers.size(),
                      ServerRole.HOST,
                      each,
                      each)));
    }
    if (servers.isEmpty()) {
      throw new MetricsException(
          metrics.source()
              + ": no target has two scrapes of etcd, MySQL, Cassandra or node_exporter metrics in"
              + " this period; include series such as etcd_server_has_leader or mysql_up");
    }
    List<RecordedTarget> ignored = new ArrayList<>(hosts);
    servers.forEach(each -> ignored.remove(each.host()));
    return new ServerInventory(
        servers, isResampled, ignored.stream().map(RecordedTarget::instance).toList());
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
    requireWithinLimit(source, role.label() + " servers", members);
    if (role == ServerRole.MYSQL) {
      // The first MySQL node of a scenario starts as the primary.
      members.sort(Comparator.comparing(ServerInventory::startsAsReplica));
    }
    return members;
  }

  private static boolean startsAsReplica(RecordedTarget target) {
    long start = target.scrapes().time(0) + target.intervalMillis();
    Curve readOnly = target.max(READ_ONLY);
    return (!readOnly.isEmpty() && readOnly.value(0) == 1)
        || Stream.of(IO_RUNNING, LAG, RECEIVED)
            .anyMatch(metric -> target.max(metric).indexAt(start) >= 0);
  }

  private static void requireOneCluster(
      String source, ServerRole role, List<RecordedTarget> members) {
    Set<String> clusters = new TreeSet<>();
    members.forEach(each -> clusters.add(RecordedTarget.group(each.labels()).toString()));
    // Some configurations have one job per server.
    if (clusters.size() > 1 && clusters.size() < members.size()) {
      throw new MetricsException(
          "%s: found %d %s clusters (%s); select one with --match LABEL=REGEX"
              .formatted(source, clusters.size(), role.label(), String.join(", ", clusters)));
    }
    List<Set<String>> views =
        members.stream().map(ServerInventory::knownMembers).filter(ids -> ids.size() > 1).toList();
    if (views.stream().anyMatch(ids -> Collections.disjoint(ids, views.get(0)))) {
      throw new MetricsException(
          source + ": the etcd members form several clusters; select one with --match LABEL=REGEX");
    }
  }

  private static Set<String> knownMembers(RecordedTarget target) {
    Set<String> ids = new TreeSet<>(target.values(ACTIVE_PEERS, "Local"));
    ids.addAll(target.values(ACTIVE_PEERS, "Remote"));
    return ids;
  }

  private static void requireWithinLimit(String source, String noun, List<RecordedTarget> targets) {
    if (targets.size() > MAX_SERVERS) {
      throw new MetricsException(
          "%s: found %d %s, and the limit is %d; select some with --match instance=REGEX"
              .formatted(source, targets.size(), noun, MAX_SERVERS));
    }
  }

  private static RecordedTarget hostOf(RecordedTarget server, List<RecordedTarget> hosts) {
    Set<String> names = machineNames(server);
    List<RecordedTarget> matches =
        hosts.stream().filter(host -> !Collections.disjoint(names, machineNames(host))).toList();
    return matches.size() == 1 ? matches.get(0) : RecordedTarget.NONE;
  }

  private static Set<String> machineNames(RecordedTarget target) {
    List<String> names = new ArrayList<>(target.values(UNAME, "nodename"));
    names.add(RecordedTarget.host(target.instance()));
    List.of("node", "host", "hostname").forEach(label -> names.add(target.labels().get(label)));
    names.removeIf(String::isEmpty);
    return names.stream()
        .map(ServerInventory::shortName)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** A host name without its domain. */
  private static String shortName(String host) {
    return IP_ADDRESS.matcher(host).matches() ? host : host.replaceFirst("\\..*", "");
  }

  List<RecordedServer> of(ServerRole role) {
    return servers.stream().filter(each -> each.role() == role).toList();
  }

  /** The other servers of the same system. */
  List<RecordedServer> peers(RecordedServer server) {
    return of(server.role()).stream().filter(each -> !each.equals(server)).toList();
  }

  /** The peer that an address in a label refers to, if exactly one matches. */
  Optional<RecordedServer> peerAt(RecordedServer server, String address) {
    String name = shortName(RecordedTarget.host(address));
    List<RecordedServer> matches =
        peers(server).stream()
            .filter(
                each ->
                    each.aliases().stream().map(ServerInventory::shortName).anyMatch(name::equals))
            .toList();
    return matches.size() == 1 ? Optional.of(matches.get(0)) : Optional.empty();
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

  /** The same servers in a simulation, sampled at the times of the recorded scrapes. */
  ServerInventory inSimulation(SeriesSource simulated, boolean isRelabeled) {
    List<RecordedTarget> targets = RecordedTarget.all(simulated, Long.MIN_VALUE, Long.MAX_VALUE);
    List<RecordedServer> counterparts = new ArrayList<>();
    for (RecordedServer each : servers) {
      counterparts.add(
          new RecordedServer(
              each.name(),
              each.role(),
              counterpart(each, each.role(), each.target(), targets, isRelabeled),
              counterpart(each, ServerRole.HOST, each.host(), targets, isRelabeled)));
    }
    return new ServerInventory(counterparts, false, List.of());
  }

  private static RecordedTarget counterpart(
      RecordedServer server,
      ServerRole role,
      RecordedTarget recorded,
      List<RecordedTarget> targets,
      boolean isRelabeled) {
    Predicate<RecordedTarget> isSame =
        isRelabeled
            ? each -> each.instance().equals(recorded.instance())
            : each -> RecordedTarget.host(each.instance()).equals(server.name());
    return targets.stream()
        .filter(each -> role.exports(each) && isSame.test(each))
        .findFirst()
        .map(each -> each.sampledAt(recorded.scrapes()))
        .orElse(RecordedTarget.NONE);
  }
}
