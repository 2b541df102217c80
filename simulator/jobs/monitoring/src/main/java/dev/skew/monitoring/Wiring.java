package dev.skew.monitoring;

import dev.skew.monitoring.chart.Charts;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.grafana.Grafana;
import dev.skew.monitoring.operator.Monitor;
import dev.skew.monitoring.operator.Operator;
import dev.skew.monitoring.operator.Unselected;
import dev.skew.monitoring.prometheus.PrometheusFiles;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.prometheus.RulePatterns;
import dev.skew.monitoring.repository.ClusterObjects;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.repository.Overlays;
import dev.skew.monitoring.repository.References;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.monitoring.repository.ScriptCommand;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.repository.UnreadFile;
import dev.skew.monitoring.routing.Alertmanager;
import dev.skew.monitoring.routing.Alertmanagers;
import dev.skew.monitoring.routing.Router;
import dev.skew.monitoring.ruler.DataSources;
import dev.skew.monitoring.ruler.RemoteRuler;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.rules.RuleUnits;
import dev.skew.monitoring.scrape.ExporterSettings;
import dev.skew.monitoring.scrape.Hosts;
import dev.skew.monitoring.scrape.KubernetesDiscovery;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.victoria.VictoriaServers;
import dev.skew.monitoring.victoria.VictoriaStack;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The monitoring that a repository states, as its servers would load it. It can have several
 * servers, such as one for each environment.
 *
 * @param unread the files that could not be parsed, or whose content has a form that is not read
 */
public record Wiring(
    Deployment deployment,
    Hosts hosts,
    ExporterSettings exporterSettings,
    List<RuleUnit> units,
    List<PrometheusServer> servers,
    Operator operator,
    VictoriaServers victoria,
    List<Grafana> grafanas,
    Alertmanagers alertmanagers,
    List<Objection> objections,
    List<UnreadFile> unread) {

  public static Wiring read(List<RepositoryFile> files) {
    List<Objection> objections = new ArrayList<>();
    Repository repository =
        Charts.expand(
            Repository.read(files), objections, Map.of(VictoriaStack.CHART, VictoriaStack::render));
    List<UnreadFile> unread = new ArrayList<>(repository.unread());

    Deployment deployment = Deployment.of(repository);
    Hosts hosts = new Hosts(deployment.containers());
    KubernetesDiscovery discovery =
        new KubernetesDiscovery(deployment.cluster(), deployment.overlays());
    List<RuleUnit> units = new RuleUnits(unread).in(repository);

    Operator operator = Operator.read(deployment, units, discovery, objections);
    // A VMAlert takes the place of the Prometheus that the cluster is otherwise presumed to have.
    if (repository.ofKind("Prometheus").isEmpty() && !repository.ofKind("VMAlert").isEmpty()) {
      operator = new Operator(List.of(), List.of(), operator.alertmanagers());
    }
    List<PrometheusServer> servers =
        new ArrayList<>(new PrometheusFiles(deployment, units, discovery, objections).servers());
    servers.addAll(operator.servers());

    Alertmanagers alertmanagers =
        new Alertmanagers(deployment, hosts, operator, unread, objections);
    DataSources prometheus =
        new DataSources(hosts, deployment.cluster(), List.copyOf(servers), List.of());
    VictoriaServers victoria =
        VictoriaServers.read(deployment, discovery, prometheus, alertmanagers);
    objections.addAll(victoria.objections());
    servers.addAll(victoria.servers());
    List<Grafana> grafanas =
        Grafana.read(deployment, units, victoria.sources(), alertmanagers.reader(), objections);
    grafanas.forEach(each -> servers.addAll(each.servers()));
    return new Wiring(
        deployment,
        hosts,
        new ExporterSettings(repository),
        units,
        servers,
        operator,
        victoria,
        grafanas,
        alertmanagers,
        objections,
        unread);
  }

  public Repository repository() {
    return deployment.repository();
  }

  public List<Container> containers() {
    return deployment.containers();
  }

  public Overlays overlays() {
    return deployment.overlays();
  }

  public ClusterObjects cluster() {
    return deployment.cluster();
  }

  public List<ScriptCommand> commands() {
    return deployment.commands();
  }

  public References references() {
    return deployment.references();
  }

  public References scripts() {
    return deployment.scripts();
  }

  public List<Monitor> monitors() {
    return Stream.concat(operator.monitors().stream(), victoria.monitors().stream()).toList();
  }

  public List<Router> routers() {
    List<Router> remote =
        remoteRulers()
            .flatMap(each -> each.alertmanagers().stream())
            .flatMap(each -> each.router().stream())
            .distinct()
            .toList();
    // The tree of a VMAlertmanager replaces that of its base configuration alone.
    List<Part> replaced = remote.stream().map(Router::part).toList();
    return Stream.concat(
            alertmanagers.routers().stream().filter(each -> !replaced.contains(each.part())),
            remote.stream())
        .toList();
  }

  private Stream<RemoteRuler> remoteRulers() {
    return servers.stream().flatMap(each -> RemoteRuler.of(each).stream());
  }

  /** The routing resources that no Alertmanager of either operator selects. */
  public List<Unselected> unselectedRoutes() {
    return Stream.concat(alertmanagers.unselected().stream(), victoria.unselected().stream())
        .toList();
  }

  /** How to describe rules that no server loads, if they can be meant for Grafana or vmalert. */
  public Optional<RemoteRuler.Omission> omissionOf(RuleUnit unit) {
    return remoteRulers()
        .filter(each -> each.loads(unit).isPresent())
        .findFirst()
        .map(RemoteRuler::omission);
  }

  /** The trees that the alerts of a server can enter. */
  public List<Alertmanager> alertmanagersOf(PrometheusServer server) {
    return RemoteRuler.of(server)
        .map(RemoteRuler::alertmanagers)
        .orElseGet(() -> alertmanagers.of(server));
  }

  /** The jobs that some server may run. */
  public List<ScrapeConfig> jobs() {
    return servers.stream()
        .filter(each -> RemoteRuler.of(each).isEmpty())
        .flatMap(each -> each.jobs().stream())
        .filter(job -> job.isActive().isPossible())
        .toList();
  }

  public Optional<UnreadFile> firstUnread(Subject subject) {
    return unread.stream()
        .filter(
            each ->
                each.subjects().contains(subject) || (subject == Subject.RULES && isRuleFile(each)))
        .findFirst();
  }

  /** A file that shows nothing of its content has rules if a server loads it. */
  private boolean isRuleFile(UnreadFile file) {
    return file.cause() == UnreadFile.Cause.UNREADABLE
        && servers.stream()
            .anyMatch(
                server ->
                    server.rules() instanceof RulePatterns patterns
                        && patterns.loads(file.id()).answer() == Answer.YES);
  }
}
