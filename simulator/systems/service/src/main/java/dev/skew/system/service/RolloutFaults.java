package dev.skew.system.service;

import static dev.skew.system.service.ServiceFaults.SERVICE;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.scenario.ComposeFacts;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.ServiceFault;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.Arguments;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.Verb;
import dev.skew.world.service.ServiceGraph;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Version;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A release of a service, a change of one of its variables, and their rollback. */
final class RolloutFaults {
  /** A change of a deployment, which lasts until it is rolled back. */
  sealed interface Change extends Fault {
    String service();

    Flaws flaws();

    /** How many instances get it; 0 for all. */
    int canary();
  }

  record Release(String service, Version version, Flaws flaws, int canary) implements Change {
    /** Whether it has the same effect as {@code slow} and {@code fail} on its service. */
    boolean isUniform() {
      return flaws.isUniform() && canary == 0;
    }
  }

  record Configure(String service, String variable, String value, Flaws flaws, int canary)
      implements Change {
    boolean isHarmless() {
      return flaws.isHarmless() && !ServiceEnvironment.isSettingName(variable);
    }
  }

  /**
   * @param last how many of the latest changes it withdraws; 0 for all
   * @param releases whether it withdraws only releases
   * @param variable the only variable whose changes it withdraws; empty for no such limit
   */
  record Rollback(String service, int last, boolean releases, String variable) implements Fault {
    Rollback {
      if (releases && !variable.isEmpty()) {
        throw new IllegalArgumentException("specify either --releases or --variable");
      }
    }

    /** The active changes that it withdraws, out of all in the order of their rollout. */
    List<ActiveFault<? extends Change>> select(List<ActiveFault<? extends Change>> active) {
      List<ActiveFault<? extends Change>> covered =
          active.stream()
              .filter(each -> each.fault().service().equals(service) && covers(each.fault()))
              .toList();
      return covered.subList(last == 0 ? 0 : Math.max(0, covered.size() - last), covered.size());
    }

    boolean covers(Change change) {
      return change instanceof Configure setting
          ? !releases && (variable.isEmpty() || variable.equals(setting.variable()))
          : variable.isEmpty();
    }

    @Override
    public boolean isRemedy() {
      return true;
    }
  }

  private static final String NAME = "[A-Za-z_][A-Za-z0-9_]{0,99}";
  private static final Flag<Version> VERSION =
      new Flag<>(
          "version",
          "VERSION",
          Version::parse,
          Version::toString,
          null,
          "version of the release, such as v1.1.0");
  private static final Flag<String> SET =
      new Flag<>(
          "set",
          "NAME=VALUE",
          text -> matching(text, NAME + "=.+", "a variable and a value such as DB_HOST=db-old"),
          ServiceFlags::quoted,
          null,
          "environment variable and its new value");
  private static final Flag<Integer> CANARY =
      ServiceFlags.optionalCount("canary", "number of instances that get it (default: all)");
  private static final Flag<Integer> LAST =
      ServiceFlags.optionalCount("last", "number of changes, from the latest back (default: all)");
  private static final Flag<String> VARIABLE =
      new Flag<>(
          "variable",
          "NAME",
          text -> matching(text, NAME, "the name of a variable such as DB_HOST"),
          text -> text,
          "",
          "withdraw only the changes of this variable");

  /** The end of the phrase of a release or a variable. */
  private static final String FLAWS_IN_WORDS =
      "[, on {canary} of its instances]"
          + "[, which makes it {slow} times slower]"
          + "[, which fails {fail} of the requests][ with status {status}]"
          + "[, which leaks {leak-memory} with each request]"
          + "[, which leaks {leak-connections} of the connections]"
          + "[, which fills the heap in {exhaust-heap}]"
          + "[, which makes each call {calls} times]"
          + "[, which blocks the event loop for {block}][ every {block-every}]"
          + "[, which has a wrong {wrong}]"
          + "[, at {endpoint}][, in calls to {dependency}]";

  static final List<FaultType<?>> ALL =
      List.of(
          change("release", Release.class, verb -> verb.with(VERSION, Release::version))
              .make(
                  "roll out a version",
                  args ->
                      new Release(
                          args.get(SERVICE), args.get(VERSION), Flaws.read(args), args.get(CANARY)))
              .phrase("release {version} of {service}" + FLAWS_IN_WORDS)
              .validate(RolloutFaults::validate)
              .refuse(RolloutFaults::checkReplacesPods)
              .locatedAt(Release::service)
              .apply(RolloutFaults::release)
              .planned()
              .byApplication()
              .drillBy(RolloutFaults::classifyRelease),
          change(
                  "configure",
                  Configure.class,
                  verb -> verb.with(SET, each -> each.variable() + "=" + each.value()))
              .make("roll out a variable", RolloutFaults::readConfigure)
              .phrase("set {set} in {service}" + FLAWS_IN_WORDS)
              .validate(RolloutFaults::validate)
              .refuse(RolloutFaults::checkReplacesPods)
              .locatedAt(Configure::service)
              .apply(RolloutFaults::configure)
              .planned()
              .byApplication()
              .drillBy(RolloutFaults::classifySetting),
          FaultType.of("service", "rollback", Rollback.class)
              .withoutNodes()
              .atOnce()
              .with(SERVICE, Rollback::service)
              .with(LAST, Rollback::last)
              .with(Flag.toggle("releases", "withdraw only releases"), Rollback::releases)
              .with(VARIABLE, Rollback::variable)
              .makeRecord("withdraw the releases and variables that were rolled out to a service")
              .planned()
              .phrase(
                  "roll back the changes of {service}[ to the variable {variable}]"
                      + "[{releases}, only releases][, only the last {last}]")
              .validate(
                  (rollback, scope) ->
                      ServiceScope.validate(scope, each -> each.checkOwned(rollback.service())))
              .locatedAt(Rollback::service)
              .withEffect(FaultType.Effect.ROLLBACK)
              .apply(active -> active.get(ServiceDeployment.class).rollBack(active)));

  private RolloutFaults() {}

  private static <F extends Change> Verb.Builder<F> change(
      String name, Class<F> type, UnaryOperator<Verb.Builder<F>> subject) {
    Verb.Builder<F> verb =
        FaultType.of("service", name, type).withoutNodes().with(SERVICE, Change::service);
    return Flaws.declare(subject.apply(verb), Change::flaws).with(CANARY, Change::canary);
  }

  private static String matching(String text, String pattern, String expected) {
    if (!ServiceFlags.text(text).matches(pattern)) {
      throw new IllegalArgumentException("must be " + expected + ", got " + text);
    }
    return text;
  }

  private static Configure readConfigure(Arguments args) {
    String[] parts = args.get(SET).split("=", 2);
    return new Configure(args.get(SERVICE), parts[0], parts[1], Flaws.read(args), args.get(CANARY));
  }

  private static Optional<Reason> validate(Change change, FaultScope scope) {
    return ServiceScope.validate(
        scope,
        services ->
            services
                .checkOwned(change.service())
                .or(() -> checkCanary(change, services.graph()))
                .or(() -> change.flaws().check(change.service(), services))
                .or(
                    () ->
                        change instanceof Configure setting
                            ? checkVariable(
                                setting, services.graph(), ServiceAddresses.composeOf(scope))
                            : Optional.empty()));
  }

  private static Optional<Reason> checkReplacesPods(ActiveFault<? extends Change> active) {
    ServicePods pods = active.get(ServiceDeployment.class).pods();
    return ModelFeature.DEFECTS_NEED_ROLLOUT.isIn(active.get(Cluster.class).scenario().model())
            && pods.has(active.fault().service())
        ? pods.rollouts().checkReplacesPods(active.fault())
        : Optional.empty();
  }

  private static Optional<Reason> checkCanary(Change change, ServiceGraph graph) {
    if (change.canary() > 0
        && graph.instancesOf(change.service()).stream().anyMatch(ServicePlan::isStandIn)) {
      return Optional.of(ServiceRefusal.CANARY_OF_PODS.with(change.service()));
    }
    int instances = graph.instancesOf(change.service()).size();
    return change.canary() > instances
        ? Optional.of(ServiceRefusal.CANARY_TOO_LARGE.with(change.service(), instances))
        : Optional.empty();
  }

  /** Without a defect, a name such as {@code BILING_TIMEOUT} is taken for a misspelled setting. */
  private static Optional<Reason> checkVariable(
      Configure change, ServiceGraph graph, ComposeFacts compose) {
    ServiceEnvironment environment =
        new ServiceEnvironment(graph, graph, change.service(), compose);
    try {
      boolean isRead = !environment.settings(change.variable(), change.value()).isEmpty();
      return isRead || change.isHarmless() || !change.flaws().isHarmless()
          ? Optional.empty()
          : Refusal.ifUnknown(
              "variable", change.variable(), List.copyOf(environment.values().keySet()));
    } catch (IllegalArgumentException e) {
      return Optional.of(
          ServiceRefusal.INVALID_SETTING_VALUE.with(
              change.variable(), String.valueOf(e.getMessage())));
    }
  }

  /** Callers can be made to tolerate a uniform release; any other defect must be withdrawn. */
  private static List<FaultClass> classifyRelease(Release release) {
    if (release.flaws().isHarmless()) {
      return List.of();
    }
    if (!release.isUniform()) {
      return concat(List.of(FaultClass.RELEASE, FaultClass.VERSIONS), release.flaws().symptoms());
    }
    return concat(
        release.flaws().failShare() > 0
            ? List.of(FaultClass.FAILING_SERVICE, FaultClass.VERSIONS, FaultClass.RETRY_STORM)
            : List.of(
                FaultClass.SLOW_SERVICE,
                FaultClass.VERSIONS,
                FaultClass.RETRY_STORM,
                FaultClass.OVERLOAD),
        List.of(FaultClass.RELEASE));
  }

  private static List<FaultClass> classifySetting(Configure change) {
    return change.isHarmless() ? List.of() : concat(FaultClass.CHANGE, change.flaws().symptoms());
  }

  private static List<FaultClass> concat(List<FaultClass> first, List<FaultClass> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static void release(ActiveFault<Release> active) {
    Release release = active.fault();
    if (release.isUniform() && !active.get(Cluster.class).scenario().model().hasApplicationLogs()) {
      rollOut(
          active, new GraphChange(active, node -> true, graph -> asFaults(release), same -> same));
    } else {
      rollOut(active, graphChange(active, graph -> List.of()));
    }
  }

  private static List<Fault> asFaults(Release release) {
    Fault slow =
        new ServiceFault.Slow(
            release.service(), release.flaws().slowdown(), release.flaws().isWaiting());
    double share = release.flaws().failShare();
    return share == 0
        ? List.of(slow)
        : List.of(
            slow,
            new ServiceFault.Fail(
                release.service(),
                share,
                ServiceFault.FailureKind.ERROR,
                release.flaws().status()));
  }

  private static void configure(ActiveFault<Configure> active) {
    Configure change = active.fault();
    ServiceGraph configured = active.get(ServiceDeployment.class).configured();
    ComposeFacts compose = ComposeFacts.of(active.get(Cluster.class).scenario());
    // A command also sets related variables, so it takes their values from the earlier changes.
    rollOut(
        active,
        graphChange(
            active,
            graph ->
                new ServiceEnvironment(configured, graph, change.service(), compose)
                    .settings(change.variable(), change.value())));
    // The new value replaces the one that caused a defect, on the instances that get it.
    for (ActiveFault<Configure> other : active.active(Configure.class)) {
      if (!other.equals(active) && replaces(change, other.fault())) {
        other.end();
      }
    }
  }

  private static boolean replaces(Configure change, Configure earlier) {
    return earlier.service().equals(change.service())
        && earlier.variable().equals(change.variable())
        && !earlier.isHarmless()
        && (change.canary() == 0 || (earlier.canary() > 0 && earlier.canary() <= change.canary()));
  }

  private static GraphChange graphChange(
      ActiveFault<? extends Change> active, Function<ServiceGraph, List<Fault>> settings) {
    Change change = active.fault();
    List<NodeId> instances = active.get(ServiceDeployment.class).rollouts().instancesOf(change);
    return new GraphChange(
        active,
        node -> change.canary() == 0 || instances.contains(node),
        settings,
        conditions -> change.flaws().addTo(conditions, instances));
  }

  private static void rollOut(ActiveFault<? extends Change> active, GraphChange change) {
    ServiceDeployment services = active.get(ServiceDeployment.class);
    if (services.pods().has(active.fault().service())) {
      services.pods().rollouts().start(active);
      return;
    }
    services.rollouts().add(active);
    Runnable revert = services.change(change);
    active.onEnd(
        () -> {
          services.rollouts().remove(active);
          revert.run();
        });
  }
}
