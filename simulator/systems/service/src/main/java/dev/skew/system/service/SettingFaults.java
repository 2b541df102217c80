package dev.skew.system.service;

import static dev.skew.kernel.Checks.check;
import static dev.skew.system.service.ServiceFaults.ANY_EDGE;
import static dev.skew.system.service.ServiceFaults.ANY_SERVICE;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.shell.kubectl.PodTemplate;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.service.ServiceGraph;
import dev.skew.world.service.ServiceSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The size of a connection pool, and the reset of any setting. */
final class SettingFaults {
  private static final int MAX_POOL_SIZE = 100_000;
  private static final Duration MAX_POOL_WAIT = Duration.ofDays(1);

  /**
   * @param maxWait zero to keep the current one
   */
  record PoolSize(String edge, int size, Duration maxWait) implements Fault {
    PoolSize {
      if (size < 1 || size > MAX_POOL_SIZE) {
        throw new IllegalArgumentException("size must be in [1, 100000], got " + size);
      }
      if (maxWait.compareTo(MAX_POOL_WAIT) > 0) {
        throw new IllegalArgumentException(
            "wait must be at most 1d, got " + Quantities.duration(maxWait));
      }
    }

    @Override
    public boolean isRemedy() {
      return true;
    }
  }

  record Reset(ServiceSetting setting, String service, String edge) implements Fault {
    Reset {
      if ((!edge.isEmpty() && setting.scope() != ServiceSetting.Scope.EDGE)
          || (!service.isEmpty() && setting.scope() != ServiceSetting.Scope.SERVICE)) {
        throw new IllegalArgumentException(
            setting.label() + " is not a setting of " + (edge.isEmpty() ? "a service" : "an edge"));
      }
    }

    @Override
    public boolean isRemedy() {
      return true;
    }
  }

  private static final Flag<String> EDGE =
      new Flag<>(
          "edge",
          ANY_EDGE.value(),
          ANY_EDGE.read(),
          ANY_EDGE.write(),
          null,
          "call edge, such as web:orders");
  private static final Flag<Duration> WAIT =
      ServiceFlags.optionalDuration("wait", "longest wait for a connection (default: unchanged)");

  static final List<FaultType<?>> ALL =
      List.of(
          FaultType.of("service", "pool", PoolSize.class)
              .withoutNodes()
              .with(EDGE, PoolSize::edge)
              .with(Flag.count("size", null, "connections per instance"), PoolSize::size)
              .with(WAIT, PoolSize::maxWait)
              .makeRecord("set the size of a connection pool")
              .phrase(
                  "set the connection pool[ of the call {edge}] to {size} connections"
                      + "[ and a wait of {wait}]")
              .validate((pool, scope) -> check("", pool.edge(), scope))
              .locatedAt(SettingFaults::ownerOf)
              .rolledOutAs(SettingFaults::asRollouts)
              .apply(active -> GraphChange.of(active).start()),
          FaultType.of("service", "reset", Reset.class)
              .withoutNodes()
              .atOnce()
              .with(
                  Flag.choice("setting", ServiceSetting.values(), null, "setting to restore"),
                  Reset::setting)
              .with(ANY_SERVICE, Reset::service)
              .with(ANY_EDGE, Reset::edge)
              .makeRecord("restore the configured value of a setting")
              .phrase(
                  "restore the configured {setting} setting[ of {service}][ of the call {edge}]")
              .validate((reset, scope) -> check(reset.service(), reset.edge(), scope))
              .naming((reset, scope) -> serviceOf(reset.edge() + reset.service()))
              .apply(
                  active ->
                      active
                          .get(ServiceDeployment.class)
                          .reset(
                              active.fault().setting(),
                              active.fault().service() + active.fault().edge())));

  private SettingFaults() {}

  /** The service whose setting a command changes; empty for all. */
  static String ownerOf(Fault command) {
    return serviceOf(ServiceSetting.targetOf(command));
  }

  /** A service, or the caller of an edge. */
  private static String serviceOf(String target) {
    return target.replaceFirst(":.*", "");
  }

  /** The variables that have the effect of a command; none if they cannot express all of it. */
  static List<Fault> asRollouts(Fault command, FaultScope scope) {
    ServiceGraph before = ServiceScope.of(scope).orElseThrow().graph();
    ServiceGraph wanted = ServiceControl.apply(before, command);
    ServiceGraph reached = before;
    List<Fault> rollouts = new ArrayList<>();
    for (ServiceSettings each : before.services()) {
      String service = each.name();
      Map<String, String> values = new ServiceEnvironment(before, wanted, service).values();
      Map<String, String> old = new ServiceEnvironment(before, before, service).values();
      for (String name : PodTemplate.differences(old, values)) {
        String value = Objects.requireNonNull(values.get(name));
        rollouts.add(new RolloutFaults.Configure(service, name, value, Flaws.NONE, 0));
        for (Fault step : new ServiceEnvironment(before, reached, service).settings(name, value)) {
          reached = ServiceControl.apply(reached, step);
        }
      }
    }
    boolean isExact =
        reached.services().equals(wanted.services())
            && reached.edges().equals(wanted.edges())
            && reached.application().pools().equals(wanted.application().pools());
    return isExact ? rollouts : List.of();
  }

  private static Optional<Reason> check(String service, String edge, FaultScope scope) {
    return ServiceScope.validate(
        scope, services -> services.checkService(service).or(() -> services.checkEdge(edge)));
  }
}
