package dev.skew.system.service;

import dev.skew.world.fault.Quantities;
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
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The settings of one service as the environment variables of its deployment. */
record ServiceEnvironment(ServiceDeployment deployment, String service) {

  /**
   * One variable.
   *
   * @param target the flag that names its edge or service in a command
   * @param read its value in a call graph
   * @param command sets it to a value
   */
  private record Variable(
      String prefix,
      String name,
      ServiceSetting setting,
      String target,
      Function<ServiceGraph, String> read,
      UnaryOperator<String> command) {}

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
        "chaos service reset --setting " + variable.setting().label() + variable.target();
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
        : List.of(reset, "chaos service " + variable.command().apply(wanted) + variable.target());
  }

  private List<Variable> variables() {
    List<Variable> all = new ArrayList<>(serviceVariables());
    if (deployment.configured().entry().equals(service)) {
      all.add(
          new Variable(
              "",
              "ADMIT",
              ServiceSetting.ADMIT,
              "",
              graph -> Quantities.share(graph.admitted()),
              value -> "admit --share " + value));
      all.add(
          new Variable(
              "",
              "DEADLINE_PROPAGATION",
              ServiceSetting.DEADLINE_PROPAGATION,
              "",
              graph -> onOff(graph.propagation().deadlines()),
              value -> "deadlines --state " + value));
    }
    deployment
        .configured()
        .edgesFrom(service)
        .forEach(edge -> all.addAll(edgeVariables(edge.name())));
    return all;
  }

  private List<Variable> serviceVariables() {
    String target = " --service " + service;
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
            value -> "shed --by " + value + " --limit " + now.limit()),
        new Variable(
            "",
            "LOAD_SHEDDING_LIMIT",
            ServiceSetting.LOAD_SHEDDING,
            target,
            settings.andThen(each -> String.valueOf(each.shedding().limit())),
            value -> "shed --by " + policy(now) + " --limit " + value),
        new Variable(
            "",
            "IDEMPOTENCY",
            ServiceSetting.IDEMPOTENCY,
            target,
            settings.andThen(each -> onOff(each.idempotent())),
            value -> "idempotency --state " + value));
  }

  private List<Variable> edgeVariables(EdgeName name) {
    String prefix = name.to().toUpperCase(Locale.ROOT).replace('-', '_') + "_";
    String target = " --edge " + name;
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
            value -> "timeout --to " + (value.equals("none") ? "0s --force" : value)),
        new Variable(
            prefix,
            "RETRIES",
            ServiceSetting.RETRIES,
            target,
            edge.andThen(each -> String.valueOf(each.retry().retries())),
            value -> "retries --count " + value),
        new Variable(
            prefix,
            "RETRY_BUDGET",
            ServiceSetting.RETRY_BUDGET,
            target,
            edge.andThen(
                each -> each.budget().enabled() ? Quantities.share(each.budget().share()) : "off"),
            value -> "budget --share " + value),
        new Variable(
            prefix,
            "CIRCUIT_BREAKER",
            ServiceSetting.CIRCUIT_BREAKER,
            target,
            edge.andThen(ServiceEnvironment::breaker),
            value -> "breaker --state " + value),
        new Variable(
            prefix,
            "CACHE",
            ServiceSetting.CACHE,
            target,
            edge.andThen(ServiceEnvironment::cache),
            value -> "cache --mode " + value + " --on-error " + onError(now)),
        new Variable(
            prefix,
            "CACHE_ON_ERROR",
            ServiceSetting.CACHE,
            target,
            edge.andThen(ServiceEnvironment::onError),
            value -> "cache --mode " + cache(now) + " --on-error " + value));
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
