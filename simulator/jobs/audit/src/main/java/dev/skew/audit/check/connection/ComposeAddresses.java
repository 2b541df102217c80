package dev.skew.audit.check.connection;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.KnownExporter;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Compares an address that a Compose service connects to with the services around it. */
record ComposeAddresses(Wiring wiring, Container client, Origin place) {

  private static final Fact NO_OTHER_HOST =
      Origin.ASSUMED.says(
          "a short host name in a Compose project names no host outside these files");
  private static final Fact NO_OTHER_NETWORK =
      Origin.ASSUMED.says("containers join only the networks that their Compose files list");
  private static final Fact NO_OTHER_PORT =
      Origin.ASSUMED.says(
          "a container does not also listen on the port that its host publishes for it");

  /** These hold so often that a warning which states one decides whether an alert is wired. */
  static final List<Fact> ASSUMPTIONS = List.of(NO_OTHER_HOST, NO_OTHER_NETWORK, NO_OTHER_PORT);

  /** A defect counts only if each of the clients has one. */
  static Optional<AuditFinding> checkFromAll(
      Wiring wiring, List<Container> clients, Address address, Origin place) {
    List<AuditFinding> defects =
        clients.stream()
            .flatMap(each -> new ComposeAddresses(wiring, each, place).check(address).stream())
            .toList();
    return defects.size() < clients.size() ? Optional.empty() : defects.stream().findFirst();
  }

  private Optional<AuditFinding> check(Address address) {
    if (client.workload().isPresent()) {
      return new ServiceAddresses(wiring, client.workload()).check(address, place);
    }

    if (client.network().filter(Container.Network::hasOwnLoopback).isEmpty()) {
      return checkFromHost(address);
    }
    if (address.isLoopback()) {
      return isOwnPort(address.port()) || client.hasUnknownFlags()
          ? Optional.empty()
          : Optional.of(
              defect(
                  client.isOfficial() && !client.hasOtherFiles() ? Level.ERROR : Level.WARNING,
                  address + " is the container of " + client.name() + " itself",
                  "use the name of the service, or host.docker.internal for the host",
                  client.origin().says("has a network of its own")));
    }
    List<Container> services = wiring.hosts().resolve(address.host());
    if (services.isEmpty()) {
      return client.isOfAnsible() ? Optional.empty() : checkUnknownHost(address.host());
    }
    List<Container> beside = services.stream().filter(this::isBeside).toList();
    if (beside.size() == 1) {
      return checkService(address, beside.get(0));
    }
    if (client.isOfAnsible() || services.stream().anyMatch(Container::isOfAnsible)) {
      return Optional.empty(); // the name can also be that of a host of the inventory
    }
    List<AuditFinding> defects =
        services.stream().flatMap(each -> checkPort(address, each).stream()).toList();
    return defects.size() == services.size() ? Optional.of(defects.get(0)) : Optional.empty();
  }

  /** Ansible's containers resolve each other's names only in a network that the team has named. */
  private boolean isBeside(Container service) {
    String file = client.origin().source();
    String other = service.origin().source();
    if (client.isOfAnsible() && service.isOfAnsible()) {
      return client.hasSetting("networks")
          && wiring.deployment().tasks().plays().shareHost(file, other);
    }
    return file.equals(other);
  }

  /** Docker resolves the names of services only in the networks that it creates for them. */
  private Optional<AuditFinding> checkFromHost(Address address) {
    boolean asksOnlyHost =
        client.network().isPresent()
            && new ServiceNetwork(client).mode().equals(Optional.of(ServiceNetwork.HOST))
            && !new ServiceNetwork(client).mayResolveOtherwise(address.host());
    boolean namesService =
        wiring.hosts().resolve(address.host()).stream()
            .filter(each -> isBeside(each) && !each.isOfAnsible())
            .anyMatch(each -> new ServiceNetwork(each).isOnlyNameOfService(address.host()));
    return asksOnlyHost && namesService
        ? warning(
                "%s cannot resolve the name of the service %s"
                    .formatted(client.name(), address.host()),
                "use localhost and a port of the host",
                client.origin().says("has network_mode: host"))
            .map(each -> each.because(NO_OTHER_HOST))
        : Optional.empty();
  }

  private boolean isOwnPort(String port) {
    return client
        .option("--web.listen-address")
        .map(listen -> listen.endsWith(":" + port) || Placeholders.areIn(listen))
        .orElse(KnownExporter.in(client).filter(each -> each.port().equals(port)).isPresent());
  }

  /**
   * Docker asks the DNS of the host for other names, so only one that looks like a service's is a
   * defect. The name of a machine cannot have an underscore.
   */
  private Optional<AuditFinding> checkUnknownHost(String host) {
    if (!host.matches("[a-z][a-z0-9_-]*") || wiring.hosts().hasPlaceholder()) {
      return Optional.empty();
    }
    boolean isIsolated =
        networkOf(client).isIsolated()
            && wiring.unread().stream()
                .noneMatch(each -> each.origin().source().contains("compose"));
    boolean isNameOfService =
        host.contains("_")
            || KnownExporter.named(host).isPresent()
            || wiring.hosts().names().stream().anyMatch(name -> Spellings.areRelated(host, name));
    String message = "no Compose service has the name " + host;
    String fix = "correct the name, add the service, or remove the address";
    Optional<String> meant =
        wiring.hosts().names().stream()
            .filter(name -> Spellings.isMisspelling(host, name))
            .findFirst();
    if (meant.isPresent()) {
      return warning(
              message,
              "write " + meant.get(),
              wiring
                  .hosts()
                  .resolve(meant.get())
                  .get(0)
                  .origin()
                  .says("has the name " + meant.get()))
          .map(each -> isIsolated ? each.because(NO_OTHER_HOST) : each);
    }
    if (!isIsolated || !isNameOfService) {
      return Optional.of(defect(Level.NOTE, message, fix, NO_OTHER_HOST));
    }
    Fact isolation = client.origin().says("joins only the networks of its own project");
    // Scripts often start an exporter, so its absence is either proven or left open.
    return Optional.of(
        KnownExporter.named(host).isPresent()
            ? defect(levelOfIsolation(), message, fix, isolation)
            : defect(Level.WARNING, message, fix, isolation).because(NO_OTHER_HOST));
  }

  private Optional<AuditFinding> checkService(Address address, Container service) {
    Container.Network network = networkOf(service);
    if (network.hasOwnLoopback()
        && Collections.disjoint(network.networks(), networkOf(client).networks())) {
      AuditFinding separation =
          defect(
              levelOfIsolation(),
              client.name() + " shares no network with " + service.name(),
              "add both services to one network",
              service.origin().says("joins " + String.join(", ", network.networks())));
      return Optional.of(unlessProven(separation, NO_OTHER_NETWORK));
    }
    return checkMode(address, service)
        .or(() -> checkListener(address, service))
        .or(() -> checkPort(address, service));
  }

  /** A service with a {@code network_mode} joins no network of its project. */
  private Optional<AuditFinding> checkMode(Address address, Container service) {
    ServiceNetwork network = new ServiceNetwork(service);
    if (!network.isOnlyNameOfService(address.host())
        || new ServiceNetwork(client).mayResolveOtherwise(address.host())) {
      return Optional.empty();
    }
    return network
        .mode()
        .map(
            mode ->
                defect(
                    levelOfIsolation(),
                    "%s cannot resolve the name of the service %s"
                        .formatted(client.name(), address.host()),
                    mode.equals(ServiceNetwork.HOST)
                        ? "use host.docker.internal, and map it to host-gateway under extra_hosts of "
                            + client.name()
                        : "remove network_mode, or use the name of the service that has the network",
                    service
                        .origin()
                        .says(
                            "has network_mode: %s, so it joins no network of the project"
                                .formatted(mode))))
        .map(each -> unlessProven(each, NO_OTHER_HOST));
  }

  /** A program that Skew does not know can mean something else by the flag. */
  private Optional<AuditFinding> checkListener(Address address, Container service) {
    boolean isKnown =
        !service.hasOtherFiles() && (service.isOfficial() || KnownExporter.in(service).isPresent());
    return new ServiceNetwork(service)
        .loopbackListener(address.port())
        .map(
            listener ->
                defect(
                    isKnown ? Level.ERROR : Level.WARNING,
                    service.name() + " accepts connections only from its own container",
                    "start it with %s=:%s".formatted(ServiceNetwork.LISTEN_FLAG, address.port()),
                    service.origin().says("listens at " + listener)));
  }

  /** A script or another project can attach a container to the networks of the client. */
  private Level levelOfIsolation() {
    boolean mayBeJoined =
        !networkOf(client).isIsolated() || wiring.references().to("--network").isPresent();
    return mayBeJoined ? Level.WARNING : Level.ERROR;
  }

  private Optional<AuditFinding> checkPort(Address address, Container service) {
    Container.Network network = networkOf(service);
    if (network.ports().containsValue(address.port())
        || network.mayChangePort()
        || service.hasUnknownFlags()) {
      return Optional.empty();
    }
    String inner = network.ports().get(address.port());
    if (inner != null) {
      return warning(
              address + " has the port on the host, not that of the container",
              "use the port " + inner,
              service.origin().says("publishes " + inner + " as " + address.port()))
          .map(each -> each.because(NO_OTHER_PORT));
    }
    if (KnownExporter.in(service).filter(each -> !each.port().isEmpty()).isEmpty()) {
      return checkApplicationPort(address, service);
    }
    return KnownExporter.in(service)
        .filter(each -> !each.port().equals(address.port()) && !service.hasOtherFiles())
        .flatMap(
            each ->
                warning(
                    "nothing listens at " + address,
                    "use the port " + each.port(),
                    service.origin().says("runs " + each.title() + " on its default port")));
  }

  /**
   * An application can serve its metrics on a port that only its code states, by convention from
   * 9000 to 9999.
   */
  private Optional<AuditFinding> checkApplicationPort(Address address, Container service) {
    StatedPorts ports = new StatedPorts(wiring.repository(), service);
    // Other images often have a port for metrics that they do not publish.
    boolean isTransparent = service.hasSetting("build") || KnownExporter.in(service).isPresent();
    if (!isTransparent
        || address.port().isEmpty()
        || ports.declared().isEmpty()
        || ports.mayInclude(address.port())) {
      return Optional.empty();
    }
    return Optional.of(
        defect(
            address.port().matches("9\\d{3}|2112") ? Level.NOTE : Level.WARNING,
            "no file gives %s the port %s".formatted(service.name(), address.port()),
            "use one of its ports, or list this one under expose if it listens there",
            service.origin().says("its ports are " + Listing.of(ports.declared(), 6))));
  }

  private static Container.Network networkOf(Container service) {
    return service.network().orElseThrow();
  }

  private AuditFinding defect(Level level, String message, String fix, Fact evidence) {
    return ConnectionChecks.WRONG_ADDRESS.at(place, level, message, fix).because(evidence);
  }

  /** An error is proven, and so rests on no assumption. */
  private static AuditFinding unlessProven(AuditFinding defect, Fact assumption) {
    return defect.level() == Level.ERROR ? defect : defect.because(assumption);
  }

  private Optional<AuditFinding> warning(String message, String fix, Fact evidence) {
    return Optional.of(defect(Level.WARNING, message, fix, evidence));
  }
}
