package dev.skew.system.service;

import dev.skew.world.fault.Fault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import java.time.Duration;
import java.util.Optional;

/**
 * {@code chaos service request}, with which {@code curl} reaches an application.
 *
 * @param to the machine or pod of an instance
 * @param from a machine; empty for that of the instance
 */
record ManualRequest(String to, String from, String endpoint, Duration timeout) implements Fault {
  private static final Flag<String> TO =
      new Flag<>(
          "instance",
          "NAME",
          ServiceFlags::text,
          ServiceFlags::quoted,
          null,
          "node or pod that receives it");
  private static final Flag<String> FROM =
      new Flag<>(
          "source",
          "NODE",
          ServiceFlags::text,
          ServiceFlags::quoted,
          "",
          "node that sends it (default: that of the instance)");

  static final FaultType<ManualRequest> TYPE =
      FaultType.of("service", "request", ManualRequest.class)
          .withoutNodes()
          .atOnce()
          .with(TO, ManualRequest::to)
          .with(FROM, ManualRequest::from)
          .with(
              ServiceFlags.endpoint(null, "method and path, such as 'GET /products'"),
              ManualRequest::endpoint)
          .with(
              Flag.duration("timeout", Duration.ofMinutes(1), "how long to wait for the response"),
              ManualRequest::timeout)
          .makeRecord("send one HTTP request, as curl does; it is no action in a drill")
          .phrase(
              "send a request to {instance}[ for {endpoint}][ from {source}]"
                  + "[, with a timeout of {timeout}]")
          .validate((request, scope) -> ServiceScope.validate(scope, services -> Optional.empty()))
          .apply(active -> active.get(ServiceDeployment.class).applications().client().send(active))
          .answered();

  ManualRequest {
    if (!endpoint.matches("[A-Z]{1,20} /[!-&(-~]{0,250}")) {
      throw new IllegalArgumentException(
          "expected a method in capitals and a path of at most 250 ASCII characters without quotes");
    }
  }

  @Override
  public boolean isRead() {
    return true;
  }

  String path() {
    return endpoint.substring(endpoint.indexOf(' ') + 1);
  }
}
