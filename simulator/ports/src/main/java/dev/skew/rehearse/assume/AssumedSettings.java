package dev.skew.rehearse.assume;

import dev.skew.rehearse.cluster.LinkProfiles;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.application.Kind;
import dev.skew.world.application.Server;
import dev.skew.world.fault.Quantities;
import dev.skew.world.network.Latency;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds the settings of an application that only a default or a draft gives. */
public final class AssumedSettings {
  private static final Duration USUAL_TIMEOUT = Duration.ofSeconds(3);
  private static final String WHEN_FINISHED = "when-finished";

  /** Servers with a process for each request usually have about two for each core. */
  private static final int FEW_WORKERS = 16;

  private static final int HEADROOM = 4;

  private final ServiceEntries services;
  private final DraftedValues drafted;

  /** How long the least patient user waits. */
  private final Duration patience;

  /** A small number of workers that still carries the healthy load. */
  private final long fewWorkers;

  private AssumedSettings(ServiceEntries services) {
    this.services = services;
    this.drafted = DraftedValues.of(services);
    this.patience =
        services.scenario.workloads().stream()
            .map(each -> each.requests().timeout())
            .min(Comparator.naturalOrder())
            .orElse(USUAL_TIMEOUT);
    double busy =
        services.requestsPerSecond()
            * services.graph.services().stream().mapToDouble(this::slowWorkSeconds).sum();
    this.fewWorkers = Math.max(FEW_WORKERS, Math.round(HEADROOM * busy));
  }

  /** The 90th percentile of the work of its slowest endpoint. */
  private double slowWorkSeconds(CallGraph.Service service) {
    Stream<Latency> ofEndpoints =
        services.graph.application().endpointsOf(service.name()).stream()
            .flatMap(each -> each.work().stream());
    return Stream.concat(Stream.of(LinkProfiles.latency(service.work())), ofEndpoints)
        .mapToDouble(each -> each.sampleNanos(0.9) / 1e9)
        .max()
        .orElseThrow();
  }

  /**
   * The plausible alternatives to all assumed settings.
   *
   * @param text a valid text with the services and workloads of the scenario
   */
  public static List<Alternative> alternatives(String text, Scenario scenario) {
    AssumedSettings settings = new AssumedSettings(new ServiceEntries(text, scenario));
    return settings.services.names().stream()
        .filter(settings::isAssumed)
        .map(settings.services::valueOf)
        .flatMap(
            assumed ->
                settings.otherValues(assumed).stream()
                    .filter(each -> !assumed.is(each))
                    .map(each -> new Alternative(assumed, new SettingValue(assumed.name(), each))))
        .toList();
  }

  private boolean isAssumed(SettingName name) {
    if (services.isWritten(name)) {
      return drafted.has(services.valueOf(name));
    }
    return services
        .defaultOf(name.aspect())
        .map(value -> drafted.hasDefault(name.aspect(), value))
        .orElseGet(() -> isAssumedIfAbsent(name));
  }

  /**
   * A user who writes a runtime states its defaults. A draft only recognizes the runtime, and
   * cannot see what the code overrides.
   */
  private boolean isAssumedIfAbsent(SettingName name) {
    String runtime = services.serverOf(name).runtime();
    boolean isUnknown = runtime.isEmpty();
    return switch (name.aspect()) {
      case TIMEOUT, RETRIES ->
          isUnknown
              || drafted.isDraft()
              || (hasOwnClient(name.callee()) && !runtime.equals(Server.NO_RUNTIME));
      // While the timeout is open, its alternative includes the wait.
      case WAIT ->
          isUnknown && !isAssumed(new SettingName(name.component(), name.callee(), Aspect.TIMEOUT));
      case OPTIONAL -> drafted.isDraft() && mayBeOptional(name);
      case TTL -> true;
      case DELIVERIES ->
          services.inEntry(name, List.of("messageQueue", "onFailure")).isEmpty()
              || drafted.isDraft();
      case HEALTH ->
          (isUnknown || drafted.isDraft())
              && isChecked(name.component())
              && callsDataStore(name.component());
      // Where a server can notice a closed connection, its middleware decides what is counted.
      case ABANDONED ->
          isUnknown || (drafted.isDraft() && !services.valueOf(name).is(WHEN_FINISHED));
      case KEEPALIVE, WORKERS, SCRAPES -> isUnknown;
      case POOL, PATIENCE -> false;
    };
  }

  /** Whether calls to it use a library that a runtime does not imply. */
  private boolean hasOwnClient(String callee) {
    return services.kindOf(callee) instanceof Kind.Cache
        || services.kindOf(callee) instanceof Kind.MessageQueue;
  }

  /** Requests need their database, and a failed lookup in a cache already goes to the origin. */
  private boolean mayBeOptional(SettingName name) {
    boolean isDatabase = services.isDataStore(name.callee()) || services.poolOf(name).isPresent();
    return !isDatabase && !(services.kindOf(name.callee()) instanceof Kind.Cache);
  }

  private boolean isChecked(String service) {
    return Placed.hasHosts(services.scenario.topology())
        || services.graph.edges().stream()
            .anyMatch(
                call ->
                    call.to().equals(service)
                        && services.kindOf(call.from()) instanceof Kind.Ingress);
  }

  private boolean callsDataStore(String service) {
    return services.graph.edges().stream()
        .anyMatch(call -> call.from().equals(service) && services.isDataStore(call.to()));
  }

  private List<String> otherValues(SettingValue assumed) {
    return switch (assumed.name().aspect()) {
      case TIMEOUT ->
          List.of(outlastsUsers(assumed) ? Quantities.duration(shortTimeout()) : Aspect.NONE);
      case WAIT -> List.of(Aspect.NONE);
      case RETRIES -> List.of(assumed.is("0") ? "2" : "0");
      case OPTIONAL -> List.of("true", "false");
      case TTL -> List.of("1m");
      case DELIVERIES -> List.of(assumed.is("1") ? Aspect.UNLIMITED : "1");
      case HEALTH -> List.of("databases");
      case ABANDONED -> List.of(WHEN_FINISHED, "as-499", "never");
      case KEEPALIVE -> List.of("0s", Aspect.NONE);
      case WORKERS ->
          fewWorkers < Integer.parseInt(assumed.value())
              ? List.of(Aspect.UNLIMITED, Long.toString(fewWorkers))
              : List.of(Aspect.UNLIMITED);
      case SCRAPES -> List.of("workers");
      case POOL, PATIENCE -> List.of();
    };
  }

  /** A timeout of minutes, as some clients have by default, acts like none. */
  private boolean outlastsUsers(SettingValue timeout) {
    return timeout.is(Aspect.NONE)
        || Quantities.duration(timeout.value()).compareTo(patience.plusMinutes(1)) > 0;
  }

  /**
   * A timeout that ends before users give up, and that grows with their patience for slow services.
   */
  private Duration shortTimeout() {
    return Duration.ofSeconds(Math.max(1, patience.toSeconds() / 3));
  }
}
