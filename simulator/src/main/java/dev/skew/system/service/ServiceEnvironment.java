package dev.skew.system.service;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.ServiceFault;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.service.EdgeName;
import dev.skew.world.service.EdgeSettings;
import dev.skew.world.service.LoadShedding;
import dev.skew.world.service.ServiceGraph;
import dev.skew.world.service.ServiceSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The settings of one service as the environment variables of its deployment. */
record ServiceEnvironment(ServiceDeployment deployment, String service) {

  /**
   * One variable.
   *
   * @param target names its edge or service in a command
   * @param read its value in a call graph
   * @param command sets it to a value
   */
  private record Variable(
      String prefix,
      String name,
      ServiceSetting setting,
      Target target,
      Function<ServiceGraph, String> read,
      Function<String, ChaosLine> command) {}

  private record Target(String flag, String name) {
    static final Target GRAPH = new Target("", "");

    String addTo(ChaosLine command) {
      return (flag.isEmpty() ? command : command.with(flag, name)).toString();
    }
  }

  Map<String, String> values() {
    Map<String, String> values = new LinkedHashMap<>();
    variables()
        .forEach(
            each ->
                values.put(each.prefix() + each.name(), each.read().apply(deployment.current())));
    return values;
  }

  /** A name without the prefix of a callee sets the variable for all callees. */
  List<String> commands(String name, @Nullable String value) {
    List<Variable> matching =
        variables().stream()
            .filter(each -> name.equals(each.name()) || name.equals(each.prefix() + each.name()))
            .toList();
    if (matching.isEmpty()) {
      throw new IllegalArgumentException(
          "%s does not read %s; it reads %s"
              .formatted(service, name, String.join(", ", values().keySet())));
    }
    return matching.stream().flatMap(each -> commands(each, value).stream()).toList();
  }

  /** The reset comes first, so that a return to the configured value leaves nothing active. */
  private List<String> commands(Variable variable, @Nullable String value) {
    String reset =
        variable
            .target()
            .addTo(chaos(RolloutFaults.Reset.class).with("setting", variable.setting()));
    String configured = variable.read().apply(deployment.configured());
    String wanted = value == null ? configured : value;
    boolean othersAreUnchanged =
        variables().stream()
            .filter(
                each ->
                    each.setting() == variable.setting()
                        && each.target().equals(variable.target())
                        && !each.name().equals(variable.name()))
            .allMatch(
                each ->
                    each.read()
                        .apply(deployment.current())
                        .equals(each.read().apply(deployment.configured())));
    return wanted.equals(configured) && othersAreUnchanged
        ? List.of(reset)
        : List.of(reset, variable.target().addTo(variable.command().apply(wanted)));
  }

  private List<Variable> variables() {
    List<Variable> all = new ArrayList<>(serviceVariables());
    if (deployment.configured().entry().equals(service)) {
      all.add(
          new Variable(
              "",
              "ADMIT",
              ServiceSetting.ADMIT,
              Target.GRAPH,
              graph -> Quantities.share(graph.admitted()),
              value -> chaos(ServiceFault.Admit.class).with("share", value)));
      all.add(
          new Variable(
              "",
              "DEADLINE_PROPAGATION",
              ServiceSetting.DEADLINE_PROPAGATION,
              Target.GRAPH,
              graph -> onOff(graph.propagation().deadlines()),
              value -> chaos(ServiceFault.Deadlines.class).with("state", value)));
    }
    deployment
        .configured()
        .edgesFrom(service)
        .forEach(edge -> all.addAll(edgeVariables(edge.name())));
    return all;
  }

  private List<Variable> serviceVariables() {
    Target target = new Target("service", service);
    Function<ServiceGraph, ServiceSettings> settings =
        graph -> graph.serviceOf(graph.instancesOf(service).get(0));
    LoadShedding now = settings.apply(deployment.current()).shedding();
    return List.of(
        new Variable(
            "",
            "LOAD_SHEDDING",
            ServiceSetting.LOAD_SHEDDING,
            target,
            settings.andThen(each -> policy(each.shedding())),
            value -> chaos(ServiceFault.Shed.class).with("by", value).with("limit", now.limit())),
        new Variable(
            "",
            "LOAD_SHEDDING_LIMIT",
            ServiceSetting.LOAD_SHEDDING,
            target,
            settings.andThen(each -> String.valueOf(each.shedding().limit())),
            value -> chaos(ServiceFault.Shed.class).with("by", policy(now)).with("limit", value)),
        new Variable(
            "",
            "IDEMPOTENCY",
            ServiceSetting.IDEMPOTENCY,
            target,
            settings.andThen(each -> onOff(each.idempotent())),
            value -> chaos(ServiceFault.Idempotency.class).with("state", value)));
  }

  private List<Variable> edgeVariables(EdgeName name) {
    String prefix = name.to().toUpperCase(Locale.ROOT).replace('-', '_') + "_";
    Target target = new Target("edge", name.toString());
    Function<ServiceGraph, EdgeSettings> edge =
        graph ->
            graph.edges().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    EdgeSettings now = edge.apply(deployment.current());
    return List.of(
        new Variable(
            prefix,
            "TIMEOUT",
            ServiceSetting.TIMEOUT,
            target,
            edge.andThen(ServiceEnvironment::timeout),
            value ->
                chaos(ServiceFault.Timeout.class)
                    .with("to", value.equals("none") ? "0s" : value)
                    .with("force", value.equals("none"))),
        new Variable(
            prefix,
            "RETRIES",
            ServiceSetting.RETRIES,
            target,
            edge.andThen(each -> String.valueOf(each.retry().retries())),
            value -> chaos(ServiceFault.Retries.class).with("count", value)),
        new Variable(
            prefix,
            "RETRY_BUDGET",
            ServiceSetting.RETRY_BUDGET,
            target,
            edge.andThen(
                each -> each.budget().enabled() ? Quantities.share(each.budget().share()) : "off"),
            value -> chaos(ServiceFault.Budget.class).with("share", value)),
        new Variable(
            prefix,
            "CIRCUIT_BREAKER",
            ServiceSetting.CIRCUIT_BREAKER,
            target,
            edge.andThen(ServiceEnvironment::breaker),
            value -> chaos(ServiceFault.Breaker.class).with("state", value)),
        new Variable(
            prefix,
            "CACHE",
            ServiceSetting.CACHE,
            target,
            edge.andThen(ServiceEnvironment::cache),
            value ->
                chaos(ServiceFault.Cache.class).with("mode", value).with("on-error", onError(now))),
        new Variable(
            prefix,
            "CACHE_ON_ERROR",
            ServiceSetting.CACHE,
            target,
            edge.andThen(ServiceEnvironment::onError),
            value ->
                chaos(ServiceFault.Cache.class).with("mode", cache(now)).with("on-error", value)));
  }

  private static String onOff(boolean isOn) {
    return isOn ? "on" : "off";
  }

  private static String policy(LoadShedding shedding) {
    return shedding.policy().name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String timeout(EdgeSettings edge) {
    return edge.timeoutNanos() == EdgeSettings.NO_TIMEOUT_NANOS
        ? "none"
        : Quantities.duration(Duration.ofNanos(edge.timeoutNanos()));
  }

  private static String breaker(EdgeSettings edge) {
    return switch (edge.breaker().mode()) {
      case AUTO -> "auto";
      case DISABLED -> "closed";
      case FORCED_OPEN -> "open";
    };
  }

  private static String cache(EdgeSettings edge) {
    return switch (edge.cache().mode()) {
      case OFF -> "off";
      case READ_THROUGH -> "on";
      case SERVE_STALE -> "stale";
    };
  }

  private static String onError(EdgeSettings edge) {
    return edge.cache().deleteOnError() ? "delete" : "keep";
  }
}
