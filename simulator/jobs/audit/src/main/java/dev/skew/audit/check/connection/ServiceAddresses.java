package dev.skew.audit.check.connection;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.scrape.Address;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares an address with the Kubernetes Services of the repository.
 *
 * @param client the workload that connects, if it is known
 */
record ServiceAddresses(Wiring wiring, Optional<Manifest> client) {

  private static final Pattern HOST =
      Pattern.compile("([a-z][\\w-]*)(?:\\.([\\w-]+)(\\.svc(?:\\.cluster\\.local\\.?)?)?)?");

  Optional<AuditFinding> check(Address address, Origin place) {
    if (address.isLoopback()) {
      return checkLoopback(address, place);
    }
    Matcher host = HOST.matcher(address.host());
    if (!host.matches()) {
      return Optional.empty();
    }
    Optional<String> stated = Optional.ofNullable(host.group(2));
    boolean isInCluster =
        host.group(3) != null || stated.map(this::resemblesNamespace).orElse(client.isPresent());
    if (!isInCluster) {
      return Optional.empty();
    }

    Optional<String> namespace = stated.or(() -> client.flatMap(wiring.overlays()::namespaceOf));
    List<Manifest> named =
        wiring.cluster().named(host.group(1)).stream().filter(Manifest::isService).toList();
    if (named.isEmpty()) {
      return checkName(host.group(1), namespace, place);
    }
    List<Manifest> services =
        named.stream().filter(each -> wiring.cluster().mayBeIn(each, namespace)).toList();
    return services.isEmpty()
        ? Optional.of(wrongNamespace(named.get(0), namespace.orElseThrow(), place))
        : checkPort(services, address.port(), place);
  }

  private boolean resemblesNamespace(String name) {
    Set<String> stated = wiring.cluster().namespaces();
    return name.equals("default")
        || stated.contains(name)
        || stated.stream().anyMatch(each -> Spellings.isMisspelling(each, name));
  }

  private Optional<AuditFinding> checkLoopback(Address address, Origin place) {
    return client
        .filter(pod -> !pod.template().isTrue("spec", "hostNetwork"))
        .flatMap(pod -> new PodPorts(wiring).check(pod, address.port(), place))
        .map(each -> each.because(place.says(address.host() + " is the pod itself")));
  }

  private Optional<AuditFinding> checkName(String name, Optional<String> namespace, Origin place) {
    return wiring.cluster().services().stream()
        .filter(
            each ->
                Spellings.isMisspelling(name, each.name())
                    || Spellings.stem(name).equals(Spellings.stem(each.name())))
        .filter(
            each ->
                wiring.overlays().nameOf(each).isPresent()
                    && wiring.cluster().mayBeIn(each, namespace))
        .findFirst()
        .map(
            meant ->
                ConnectionChecks.WRONG_ADDRESS
                    .warning(
                        place,
                        "no Service in these files has the name " + name,
                        "write " + meant.name())
                    .because(meant.file().origin().says("defines the " + meant))
                    .unless(wiring.cluster().rivalOf(meant, place)));
  }

  private AuditFinding wrongNamespace(Manifest service, String namespace, Origin place) {
    String actual = wiring.overlays().namespaceOf(service).orElseThrow();
    Optional<Fact> doubt =
        resemblesNamespace(namespace)
            ? wiring.cluster().rivalOf(service, place)
            : Optional.of(Origin.ASSUMED.says("no other repository deploys to " + namespace));
    return ConnectionChecks.WRONG_ADDRESS
        .warning(
            place,
            "the %s is not in the namespace %s".formatted(service, namespace),
            "write %s.%s.svc".formatted(service.name(), actual))
        .because(service.file().originAt("metadata").says("is in the namespace " + actual))
        .unless(doubt);
  }

  private Optional<AuditFinding> checkPort(List<Manifest> services, String port, Origin place) {
    if (port.isEmpty() || wiring.overlays().mayPatch("ports")) {
      return Optional.empty();
    }
    List<AuditFinding> defects =
        services.stream().flatMap(each -> checkPort(each, port, place).stream()).toList();
    return defects.size() == services.size() ? Optional.of(defects.get(0)) : Optional.empty();
  }

  /** The name of a headless Service resolves to its pods, whatever ports it lists. */
  private Optional<AuditFinding> checkPort(Manifest service, String port, Origin place) {
    PodPorts pods = new PodPorts(wiring);
    if (service.file().text("spec", "clusterIP").equals("None")) {
      return pods.check(service, port, place);
    }
    List<ConfigFile> ports = service.file().items("spec", "ports");
    List<String> numbers = ports.stream().map(each -> each.text("port")).toList();
    if (numbers.contains(port)) {
      return pods.checkBehind(service, ports.get(numbers.indexOf(port)));
    }
    if (ports.isEmpty()
        || service.file().has("spec", "externalName")
        || !numbers.stream().allMatch(each -> each.matches("\\d+"))) {
      return Optional.empty();
    }
    return Optional.of(
        ConnectionChecks.WRONG_ADDRESS
            .warning(
                place,
                "the %s has no port %s".formatted(service, port),
                "use one of its ports, or add this one")
            .because(ports.get(0).origin().says("its ports are " + Listing.of(numbers, 6)))
            .unless(wiring.cluster().rivalOf(service, place)));
  }
}
