package dev.skew.system.service;

import static dev.skew.system.service.ServiceFaults.ANY_EDGE;
import static dev.skew.system.service.ServiceFaults.ANY_SERVICE;
import static dev.skew.system.service.ServiceFaults.SERVICE;

import dev.skew.kernel.Reason;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.ServiceFault;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.service.ServiceGraph;
import dev.skew.world.version.Version;
import java.util.List;
import java.util.Optional;

/** A defective release of a service, its rollback, and the reset of a setting. */
final class RolloutFaults {

  /** A version that is slower, or fails a fraction of its requests, until it is rolled back. */
  record Release(String service, Version version, double slowdown, double failFraction)
      implements Fault {
    Release {
      if (!(slowdown >= 1 && slowdown <= 100_000) || (slowdown == 1 && failFraction == 0)) {
        throw new IllegalArgumentException(
            "specify --slow with a factor from 1 to 100000, or --fail");
      }
    }
  }

  record Rollback(String service) implements Fault {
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

  private static final Flag<Version> VERSION =
      new Flag<>(
          "version",
          "VERSION",
          Version::parse,
          Version::toString,
          null,
          "version of the release, such as v1.1.0");
  private static final Flag<Double> SLOW = Flag.number("slow", 1.0, "processing time multiplier");
  private static final Flag<Double> FAIL =
      Flag.probability("fail", 0.0, "fraction of requests that fail");
  private static final Flag<ServiceSetting> SETTING =
      Flag.choice("setting", ServiceSetting.values(), null, "setting to restore");

  static final List<FaultType<?>> ALL =
      List.of(
          FaultType.of("service", "release", Release.class)
              .withoutNodes()
              .with(SERVICE, Release::service)
              .with(VERSION, Release::version)
              .with(SLOW, Release::slowdown)
              .with(FAIL, Release::failFraction)
              .make(
                  "roll out a version that is slow or fails requests",
                  args ->
                      new Release(
                          args.get(SERVICE), args.get(VERSION), args.get(SLOW), args.get(FAIL)))
              .validate((release, scope) -> check(release.service(), "", scope))
              .locatedAt(Release::service)
              .apply(RolloutFaults::release)
              .undo(RolloutFaults::updateVersion)
              .byApplication()
              .drill(
                  FaultClass.SLOW_SERVICE,
                  FaultClass.VERSIONS,
                  FaultClass.RETRY_STORM,
                  FaultClass.OVERLOAD)
              .drillIf(
                  release -> release.failFraction() > 0,
                  FaultClass.FAILING_SERVICE,
                  FaultClass.VERSIONS,
                  FaultClass.RETRY_STORM),
          FaultType.of("service", "rollback", Rollback.class)
              .withoutNodes()
              .atOnce()
              .with(SERVICE, Rollback::service)
              .make(
                  "withdraw the defective releases of a service",
                  args -> new Rollback(args.get(SERVICE)))
              .validate((rollback, scope) -> check(rollback.service(), "", scope))
              .apply(
                  active -> releases(active, active.fault().service()).forEach(ActiveFault::end)),
          FaultType.of("service", "reset", Reset.class)
              .withoutNodes()
              .atOnce()
              .with(SETTING, Reset::setting)
              .with(ANY_SERVICE, Reset::service)
              .with(ANY_EDGE, Reset::edge)
              .make(
                  "restore the configured value of a setting",
                  args -> new Reset(args.get(SETTING), args.get(ANY_SERVICE), args.get(ANY_EDGE)))
              .validate((reset, scope) -> check(reset.service(), reset.edge(), scope))
              .apply(
                  active ->
                      active
                          .get(ServiceDeployment.class)
                          .reset(
                              active.fault().setting(),
                              active.fault().service() + active.fault().edge())));

  private RolloutFaults() {}

  private static Optional<Reason> check(String service, String edge, FaultScope scope) {
    return ServiceFaults.checkNames(new ServiceFault.Slow(service, 1), scope)
        .or(() -> ServiceFaults.checkNames(new ServiceFault.Retries(edge, 0), scope));
  }

  private static List<ActiveFault<Release>> releases(ActiveFault<?> active, String service) {
    return active.active(Release.class).stream()
        .filter(each -> each.fault().service().equals(service))
        .toList();
  }

  private static void release(ActiveFault<Release> active) {
    active.onEnd(
        active
            .get(ServiceDeployment.class)
            .change(new GraphChange(active, graph -> degrade(graph, active.fault()))));
    updateVersion(active);
  }

  private static ServiceGraph degrade(ServiceGraph graph, Release release) {
    ServiceGraph slow =
        ServiceControl.slow(graph, new ServiceFault.Slow(release.service(), release.slowdown()));
    return release.failFraction() == 0
        ? slow
        : ServiceControl.fail(
            slow,
            new ServiceFault.Fail(
                release.service(), release.failFraction(), ServiceFault.FailureKind.ERROR));
  }

  private static void updateVersion(ActiveFault<Release> active) {
    ServiceDeployment services = active.get(ServiceDeployment.class);
    String service = active.fault().service();
    List<ActiveFault<Release>> releases = releases(active, service);
    services.rollOut(
        service,
        releases.isEmpty()
            ? services.firstVersion(service)
            : releases.get(releases.size() - 1).fault().version());
  }
}
