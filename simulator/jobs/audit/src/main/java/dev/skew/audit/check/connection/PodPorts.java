package dev.skew.audit.check.connection;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.LabelSelector;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks that a Service leads to pods, and that these have the port that is asked for. */
public record PodPorts(Wiring wiring) {

  /** The ports of the sidecars that Istio and Linkerd inject. */
  private static final Pattern OF_MESH = Pattern.compile("150\\d\\d|4191");

  /** Follows a port of a Service to its pods. */
  public Optional<AuditFinding> checkBehind(Manifest service, ConfigFile port) {
    String key = port.has("targetPort") ? "targetPort" : "port";
    return checkSelector(service).or(() -> check(service, port.text(key), port.originAt(key)));
  }

  Optional<AuditFinding> checkSelector(Manifest service) {
    PartialLabels wanted = service.file().labels("spec", "selector");
    if (!wiring.cluster().workloadsOf(service).isEmpty()
        || wiring.overlays().mayPatch("selector")) {
      return Optional.empty();
    }
    LabelSelector selector =
        new LabelSelector(
            wanted.known().entrySet().stream()
                .map(each -> LabelMatcher.equal(each.getKey(), each.getValue()))
                .toList());
    Origin place = service.file().originAt("spec", "selector");
    return Stream.of(service.name(), service.name().replaceFirst("-(service|svc|metrics)$", ""))
        .flatMap(name -> wiring.cluster().named(name).stream())
        // The pods of a StatefulSet often get labels for their role while they run.
        .filter(
            each ->
                List.of("Deployment", "DaemonSet").contains(each.kind())
                    && !wiring.overlays().isPatch(each))
        .filter(each -> selector.selects(wiring.overlays().labelsOf(each.template())) == Answer.NO)
        .findFirst()
        .map(
            workload ->
                ConnectionChecks.WRONG_ADDRESS
                    .warning(
                        place,
                        "the %s does not select the pods of the %s".formatted(service, workload),
                        "make the selector and their labels agree")
                    .because(
                        workload
                            .template()
                            .originAt("metadata")
                            .says(
                                "has the labels "
                                    + workload
                                        .template()
                                        .labels("metadata", "labels")
                                        .knownLabels())));
  }

  /** Checks the name or number of a port of a workload, or of the pods of a Service. */
  Optional<AuditFinding> check(Manifest object, String port, Origin place) {
    List<Manifest> workloads = wiring.cluster().workloadsOf(object);
    if (workloads.isEmpty()
        || !port.matches("[a-z0-9-]+")
        || OF_MESH.matcher(port).matches()
        || wiring.overlays().mayPatch("ports")
        || workloads.stream().anyMatch(each -> mayListen(each, port, place))) {
      return Optional.empty();
    }
    Manifest workload = workloads.get(0);
    List<String> declared =
        workload.containerPorts().stream()
            .map(each -> (each.text("name") + " " + each.text("containerPort")).strip())
            .toList();
    return Optional.of(
        ConnectionChecks.WRONG_ADDRESS
            .warning(
                place,
                "the %s declares no port %s".formatted(workload, port),
                "use one of its ports, or declare this one if it listens there")
            .because(
                workload
                    .containerPorts()
                    .get(0)
                    .origin()
                    .says("its ports are " + Listing.of(declared, 6))));
  }

  private static boolean isDefaultOfExporter(Manifest workload, String port) {
    return workload.containers().stream()
        .flatMap(each -> KnownExporter.named(each.text("image")).stream())
        .anyMatch(each -> each.port().equals(port));
  }

  /**
   * A container can listen on a port that it does not declare, so any other mention of the number
   * counts.
   */
  private boolean mayListen(Manifest workload, String port, Origin reference) {
    List<ConfigFile> ports = workload.containerPorts();
    if (!port.matches("\\d+")) {
      return ports.isEmpty()
          || ports.stream()
              .map(each -> each.text("name"))
              .anyMatch(name -> name.equals(port) || Placeholders.areIn(name));
    }
    boolean hasSilentContainer =
        workload.template().items("spec", "containers").stream()
            .anyMatch(each -> !each.has("ports"));

    if (ports.isEmpty()
        || hasSilentContainer
        || workload.asksForSidecar()
        || isDefaultOfExporter(workload, port)
        || ports.stream().anyMatch(each -> !each.text("containerPort").matches("\\d+"))) {
      return true;
    }
    List<String> texts =
        workload.template().part("spec").stream()
            .flatMap(ConfigFile::descendants)
            .map(ConfigFile::text)
            .toList();
    Stream<String> configured =
        texts.stream()
            .distinct()
            .flatMap(name -> wiring.cluster().named(name).stream())
            .flatMap(each -> each.file().entries("data").values().stream())
            .filter(each -> !contains(each, reference))
            .map(ConfigFile::text);
    return Stream.concat(texts.stream(), configured)
        .anyMatch(Pattern.compile("\\b" + port + "\\b").asPredicate());
  }

  private static boolean contains(ConfigFile entry, Origin place) {
    int offset = place.line() - entry.origin().line();
    return place.source().equals(entry.origin().source())
        && offset >= 0
        && offset <= entry.text().lines().count();
  }
}
