package dev.skew.audit.check.connection;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.routing.Integration;
import dev.skew.monitoring.scrape.Address;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the addresses to which the receivers of one routing send. */
record ReceiverAddresses(RoutingDeployment deployment) {

  Stream<AuditFinding> findings() {
    return Integration.of(deployment.router()).stream()
        .flatMap(each -> check(each).map(finding -> finding.breaking(each.part())).stream());
  }

  private Optional<AuditFinding> check(Integration integration) {
    return Stream.concat(
            integration.destination().flatMap(this::check).stream(),
            new SampleValues(deployment).check(integration).stream())
        .min(Comparator.comparing(AuditFinding::level));
  }

  /** Text without a port or a scheme is no address, and can be a credential. */
  private Optional<AuditFinding> check(ConfigFile setting) {
    if (!setting.text().contains(":")) {
      return Optional.empty();
    }
    return Address.parse(setting.text())
        .flatMap(
            address ->
                checkInDeployment(address, setting.origin())
                    .or(() -> checkExample(address, setting.origin())));
  }

  private Optional<AuditFinding> checkInDeployment(Address address, Origin place) {
    return deployment.alertmanagers().isEmpty()
        ? new ServiceAddresses(deployment.wiring(), Optional.empty()).check(address, place)
        : ComposeAddresses.checkFromAll(
            deployment.wiring(), deployment.alertmanagers(), address, place);
  }

  /** A private DNS server can still resolve such a name, so this is a note. */
  private static Optional<AuditFinding> checkExample(Address address, Origin place) {
    return address.isExample()
        ? Optional.of(
            ConnectionChecks.WRONG_ADDRESS.note(
                place,
                "this address is in a domain that is reserved for examples",
                "write the real address of the receiver"))
        : Optional.empty();
  }
}
