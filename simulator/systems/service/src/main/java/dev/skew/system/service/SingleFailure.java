package dev.skew.system.service;

import static dev.skew.system.service.ServiceFaults.SERVICE;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.application.Endpoint;
import dev.skew.world.application.Kind;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.service.ServiceInput;
import dev.skew.world.service.ServiceInput.Intervention;
import java.util.List;
import java.util.Optional;

/**
 * {@code chaos service fail-once}. Repetitions hit the same instance and endpoint, and so count in
 * the same series.
 *
 * @param endpoint empty for the busiest
 */
record SingleFailure(String service, String endpoint) implements Fault {

  private static final Flag<String> ENDPOINT =
      ServiceFlags.endpoint(
          "", "endpoint or job, such as 'POST /orders' (default: the busiest endpoint)");

  static final FaultType<SingleFailure> TYPE =
      FaultType.of("service", "fail-once", SingleFailure.class)
          .withoutNodes()
          .atOnce()
          .with(SERVICE, SingleFailure::service)
          .with(ENDPOINT, SingleFailure::endpoint)
          .makeRecord("fail the next request, job run or probe of a service's first instance")
          .phrase("make {service} fail once[ at {endpoint}]")
          .validate((failure, scope) -> ServiceScope.validate(scope, failure::check))
          .locatedAt(SingleFailure::service)
          .apply(SingleFailure::apply);

  private Optional<Reason> check(ServiceScope services) {
    List<String> handlers = services.handlers(service);
    return services
        .checkKind(
            service,
            kind -> kind instanceof Kind.Plain || kind instanceof Kind.Prober,
            "an application service or a prober")
        .or(() -> services.checkService(service))
        .or(
            () ->
                handlers.isEmpty() && !endpoint.isEmpty()
                    ? Optional.of(ServiceRefusal.SERVICE_HAS_NO_HANDLERS.with(service))
                    : Refusal.ifUnknown("endpoint", endpoint, handlers));
  }

  private static void apply(ActiveFault<SingleFailure> active) {
    Cluster cluster = active.get(Cluster.class);
    ServiceDeployment services = active.get(ServiceDeployment.class);
    Intervention action = active.fault().action(new ServiceScope(services.configured()), cluster);
    services.instancesOf(active.fault().service).stream()
        .findFirst()
        .ifPresent(node -> services.software(node).intervene(action, cluster.isUp(node)));
  }

  private Intervention action(ServiceScope services, Cluster cluster) {
    if (services.kindOf(service) instanceof Kind.Prober) {
      return new ServiceInput.FailProbe(
          cluster.scenario().monitoring().job(ScrapeJob.BLACKBOX).intervalNanos());
    }
    return new ServiceInput.FailOnce(
        endpoint.isEmpty()
            ? services.busiestEndpoint(service).map(Endpoint::name).orElse("")
            : endpoint);
  }
}
