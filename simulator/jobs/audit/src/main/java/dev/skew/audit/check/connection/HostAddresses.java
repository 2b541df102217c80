package dev.skew.audit.check.connection;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.prometheus.RulePatterns;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.HostedPrograms;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Target;
import dev.skew.monitoring.scrape.TargetPrograms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the addresses of hosts with the ports that the containers of Ansible open there. */
record HostAddresses(Wiring wiring, PrometheusServer server) {
  private static final Pattern LISTENER = Pattern.compile("(.*):(\\d+)");
  private static final Pattern LOOPBACK = Pattern.compile("127(\\.\\d+){3}|localhost|\\[::1]");
  private static final String CADVISOR_PORT = "8080";

  /** A port on the host, which can be bound to one interface. */
  private record Listener(String host, String port) {
    static Optional<Listener> parse(String text) {
      Matcher form = LISTENER.matcher(text);
      return form.matches()
          ? Optional.of(new Listener(form.group(1), form.group(2)))
          : Optional.empty();
    }

    boolean isLoopback() {
      return LOOPBACK.matcher(host).matches();
    }
  }

  Stream<AuditFinding> findings() {
    if (!(server.rules() instanceof RulePatterns patterns)
        || wiring.containers().stream().noneMatch(Container::isOfAnsible)) {
      return Stream.empty();
    }
    TargetPrograms programs = new TargetPrograms(wiring.hosts());
    List<AuditFinding> findings = new ArrayList<>();
    for (ScrapeConfig job : server.jobs()) {
      if (job.settings().filter(HostAddresses::isDirect).isPresent()) {
        job.targets().stream()
            .findFirst()
            .flatMap(first -> programs.identify(job, first))
            .flatMap(program -> check(program, job.targets()))
            .ifPresent(findings::add);
      }
    }
    if (patterns.config().items("alerting", "alertmanagers").stream()
        .allMatch(HostAddresses::isDirect)) {
      KnownExporter.named("alertmanager")
          .flatMap(program -> check(program, server.alerting().alertmanagers()))
          .ifPresent(findings::add);
    }
    return findings.stream();
  }

  /** Any of these settings can be meant for a proxy before the program. */
  private static boolean isDirect(ConfigFile settings) {
    return settings.textOr("scheme", "http").equals("http")
        && settings.textOr("metrics_path", "/metrics").equals("/metrics")
        && Stream.of("basic_auth", "authorization", "proxy_url", "path_prefix")
            .noneMatch(settings::has);
  }

  /** Reports only if no target with a stated port can reach any container of the program. */
  private Optional<AuditFinding> check(KnownExporter program, List<Target> all) {
    List<Container> containers = HostedPrograms.running(program, wiring.deployment());
    List<Target> targets = all.stream().filter(each -> !each.port().isEmpty()).toList();
    List<Optional<AuditFinding>> defects =
        targets.stream()
            .flatMap(target -> containers.stream().map(each -> check(target, program, each)))
            .toList();
    if (defects.isEmpty() || defects.stream().anyMatch(Optional::isEmpty)) {
      return Optional.empty();
    }
    return defects.get(0).map(each -> each.breaking(targets.stream().map(Target::part).toList()));
  }

  private Optional<AuditFinding> check(Target target, KnownExporter program, Container container) {
    Optional<List<Listener>> known = listenersOf(container, program);
    if (known.isEmpty() || !isHostOf(container, target)) {
      return Optional.empty();
    }
    List<Listener> listeners = known.get();
    if (listeners.isEmpty()) {
      return warning(
          target,
          "%s cannot be reached at the port %s of its host"
              .formatted(container.name(), target.port()),
          "publish the port, or use the network of the host",
          container.origin().says("has a network of its own, and publishes no port"));
    }
    List<Listener> atPort =
        listeners.stream().filter(each -> each.port.equals(target.port())).toList();
    // A proxy often passes another port on to the loopback interface.
    if (atPort.isEmpty() && listeners.stream().noneMatch(Listener::isLoopback)) {
      return warning(
          target,
          "%s does not listen at the port %s".formatted(container.name(), target.port()),
          "use the port %s, or start it at this one".formatted(listeners.get(0).port),
          container.origin().says("listens at the port " + listeners.get(0).port));
    }
    if (!atPort.isEmpty()
        && atPort.stream().allMatch(Listener::isLoopback)
        && target.address().filter(Address::isLoopback).isEmpty()) {
      return warning(
          target,
          container.name() + " accepts connections only from its own host",
          "let it listen at an address that Prometheus can reach",
          container.origin().says("listens at " + atPort.get(0).host + ":" + target.port()));
    }
    return Optional.empty();
  }

  /**
   * Whether an address can mean only a host of a container. In a network of Docker it can also mean
   * the container itself.
   */
  private boolean isHostOf(Container container, Target target) {
    boolean isClientOnHost =
        server
            .container()
            .map(HostAddresses::usesHostNetwork)
            .orElseGet(
                () ->
                    wiring.containers().stream()
                        .noneMatch(each -> each.program().equals("prometheus")));
    if (target.address().filter(Address::isLoopback).isPresent()) {
      return isClientOnHost
          && wiring
              .deployment()
              .tasks()
              .plays()
              .shareHost(server.origin().source(), container.origin().source());
    }
    return wiring.hosts().of(target).isEmpty()
        && (usesHostNetwork(container) || (isClientOnHost && container.hasSetting("ports")));
  }

  private static boolean usesHostNetwork(Container container) {
    return container.network().isPresent()
        && new ServiceNetwork(container).mode().equals(Optional.of(ServiceNetwork.HOST));
  }

  /** Returns empty unless all are known. */
  private static Optional<List<Listener>> listenersOf(Container container, KnownExporter program) {
    if (!usesHostNetwork(container)) {
      return container.hasSetting("network_mode") || container.hasSetting("links")
          ? Optional.empty()
          : parseAll(
              container.definitions().get(0).texts("ports").stream()
                  .map(each -> ":" + each.replaceFirst(":?\\d+(/tcp)?$", ""))
                  .map(each -> each.replaceFirst("^:(?=.*:)", ""))
                  .toList());
    }
    if (container.runsScript()
        || container.hasSetting("environment")
        || container.hasSetting("env_file")
        || container.hasUnknownFlags()) {
      return Optional.empty();
    }
    if (container.program().equals("cadvisor")) {
      return parseAll(
          List.of(
              container.option("--listen_ip").orElse("")
                  + ":"
                  + container.option("--port").orElse(CADVISOR_PORT)));
    }
    List<String> stated = container.options(ServiceNetwork.LISTEN_FLAG);
    boolean hasUsualPort = container.arguments().isEmpty() || container.isOfficial();
    return parseAll(stated.isEmpty() ? List.of(hasUsualPort ? ":" + program.port() : "") : stated);
  }

  private static Optional<List<Listener>> parseAll(List<String> texts) {
    return Optional.of(texts.stream().flatMap(each -> Listener.parse(each).stream()).toList())
        .filter(all -> all.size() == texts.size());
  }

  private static Optional<AuditFinding> warning(
      Target target, String message, String fix, Fact evidence) {
    return Optional.of(
        ConnectionChecks.WRONG_ADDRESS
            .warning(target.origin(), message, fix)
            .because(evidence)
            .because(HostedPrograms.IS_ONLY_INSTALLATION));
  }
}
