package dev.skew.alerts.audit;

import dev.skew.alerts.evidence.Fact;
import dev.skew.alerts.evidence.Origin;
import dev.skew.alerts.evidence.Placeholders;
import dev.skew.alerts.repository.Container;
import dev.skew.alerts.wiring.Address;
import dev.skew.alerts.wiring.KnownExporter;
import dev.skew.alerts.wiring.Wiring;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Compares an address that a Compose service connects to with the services around it. */
record AddressCheck(Wiring wiring, Container client) {

  /** Why an address does not work. */
  private record Defect(Level level, String message, String fix, Fact evidence) {}

  Optional<AuditFinding> check(Address address, Origin place) {
    return defect(address)
        .map(
            each ->
                Check.WRONG_ADDRESS
                    .at(place, each.level, each.message, each.fix)
                    .because(each.evidence));
  }

  private Optional<Defect> defect(Address address) {
    if (client.network().filter(Container.Network::hasOwnLoopback).isEmpty()) {
      return Optional.empty();
    }
    if (address.isLoopback()) {
      return isOwnPort(address.port())
          ? Optional.empty()
          : warning(
              address + " is the container of " + client.name() + " itself",
              "use the name of the service, or host.docker.internal for the host",
              client.origin().says("has a network of its own"));
    }
    List<Container> services = wiring.hosts().resolve(address.host());
    if (services.isEmpty()) {
      return checkUnknownHost(address.host());
    }
    List<Container> beside =
        services.stream()
            .filter(each -> each.origin().source().equals(client.origin().source()))
            .toList();
    return beside.size() == 1 ? checkService(address, beside.get(0)) : Optional.empty();
  }

  private boolean isOwnPort(String port) {
    return client
        .option("--web.listen-address")
        .map(listen -> listen.endsWith(":" + port) || Placeholders.areIn(listen))
        .orElse(KnownExporter.in(client).filter(each -> each.port().equals(port)).isPresent());
  }

  /**
   * Docker asks the DNS of the host for other names, so only one that looks like a service's is a
   * defect.
   */
  private Optional<Defect> checkUnknownHost(String host) {
    if (!host.matches("[a-z][a-z0-9_-]*") || wiring.hosts().hasPlaceholder()) {
      return Optional.empty();
    }
    boolean isIsolated =
        networkOf(client).isIsolated()
            && wiring.unread().stream()
                .noneMatch(each -> each.origin().source().contains("compose"));
    boolean isNameOfService =
        KnownExporter.named(host).isPresent()
            || wiring.hosts().names().stream().anyMatch(name -> Spellings.areRelated(host, name));
    String message = "no Compose service has the name " + host;
    String fix = "correct the name, add the service, or remove the address";
    return isIsolated && isNameOfService
        ? warning(message, fix, client.origin().says("joins only the networks of its own project"))
        : Optional.of(
            new Defect(
                Level.NOTE,
                message,
                fix,
                Origin.ASSUMED.says("it is no host outside these files")));
  }

  private Optional<Defect> checkService(Address address, Container service) {
    Container.Network network = networkOf(service);
    if (network.hasOwnLoopback()
        && Collections.disjoint(network.networks(), networkOf(client).networks())) {
      return warning(
          client.name() + " shares no network with " + service.name(),
          "add both services to one network",
          service.origin().says("joins " + String.join(", ", network.networks())));
    }
    if (network.ports().containsValue(address.port()) || network.mayChangePort()) {
      return Optional.empty();
    }
    String inner = network.ports().get(address.port());
    if (inner != null) {
      return warning(
          address + " has the port on the host, not that of the container",
          "use the port " + inner,
          service.origin().says("publishes " + inner + " as " + address.port()));
    }
    return KnownExporter.in(service)
        .filter(
            each ->
                !each.port().isEmpty()
                    && !each.port().equals(address.port())
                    && !service.hasOtherFiles())
        .flatMap(
            each ->
                warning(
                    "nothing listens at " + address,
                    "use the port " + each.port(),
                    service.origin().says("runs " + each.title() + " on its default port")));
  }

  private static Container.Network networkOf(Container service) {
    return service.network().orElseThrow();
  }

  private static Optional<Defect> warning(String message, String fix, Fact evidence) {
    return Optional.of(new Defect(Level.WARNING, message, fix, evidence));
  }
}
