package dev.skew.audit.check.connection;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.kustomize.HashedNames;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.DataObject;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.scrape.KnownExporter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the Secrets and ConfigMaps that the monitoring refers to. One that resembles none of the
 * repository is not missing.
 */
final class SecretReferences {
  private static final Pattern MOUNTED =
      Pattern.compile("/etc/alertmanager/secrets/([\\w.-]+)/([\\w.-]+)");

  private final Wiring wiring;
  private final Dependents dependents;
  private final HashedNames hashed;
  private final List<DataObject> defined;
  private final Map<String, List<DataObject>> byName; // never iterated

  /** Null until a reference has an unknown name. */
  private @Nullable List<DataObject> unused;

  SecretReferences(Wiring wiring) {
    this.wiring = wiring;
    this.dependents = new Dependents(wiring);
    this.hashed = new HashedNames(wiring.repository());
    this.defined = DataObject.in(wiring.repository(), wiring.commands());
    this.byName = defined.stream().collect(Collectors.groupingBy(DataObject::name));
  }

  Stream<AuditFinding> findings() {
    Stream<AuditFinding> ofResources =
        wiring
            .repository()
            .ofKind(
                "Prometheus",
                "Alertmanager",
                "AlertmanagerConfig",
                "ServiceMonitor",
                "PodMonitor",
                "Probe",
                "ScrapeConfig")
            .stream()
            .flatMap(
                resource ->
                    SecretUse.in(resource)
                        .flatMap(use -> Stream.concat(check(use), checkHash(use)))
                        .map(each -> each.breaking(dependents.of(resource))));
    Stream<AuditFinding> ofContainers =
        wiring.containers().stream()
            .filter(
                each ->
                    KnownExporter.in(each).isPresent()
                        && each.workload()
                            .filter(workload -> !wiring.overlays().mayPatch(workload, "volumes"))
                            .isPresent())
            .flatMap(
                container ->
                    SecretUse.in(container)
                        .flatMap(this::check)
                        .map(each -> each.breaking(dependents.of(container))));
    Stream<AuditFinding> ofRoutings =
        wiring.routers().stream()
            .filter(router -> wiring.containers().stream().noneMatch(router::isRunBy))
            .flatMap(router -> router.file().descendants())
            .flatMap(
                setting ->
                    checkMountedFile(setting)
                        .map(each -> each.breaking(dependents.ofSetting(setting))));
    return Stream.of(ofResources, ofContainers, ofRoutings).flatMap(each -> each);
  }

  private Stream<AuditFinding> checkHash(SecretUse use) {
    List<DataObject> named = objectsOf(use);
    if (named.isEmpty() || !named.stream().allMatch(hashed::hides)) {
      return Stream.empty();
    }
    return Stream.of(
        ConnectionChecks.BROKEN_REFERENCE
            .warning(
                named.get(0).origin(),
                "Kustomize adds a hash to the name of the %s %s, but not to a reference to it"
                    .formatted(use.kind(), use.name()),
                "set options.disableNameSuffixHash to true, or add a nameReference configuration")
            .because(use.origin().says("uses the name without the hash")));
  }

  private List<DataObject> objectsOf(SecretUse use) {
    return byName.getOrDefault(use.name(), List.of()).stream()
        .filter(each -> each.kind().equals(use.kind()))
        .toList();
  }

  private Stream<AuditFinding> check(SecretUse use) {
    if (use.name().isEmpty() || Placeholders.areIn(use.name() + use.key())) {
      return Stream.empty();
    }
    return (byName.containsKey(use.name()) ? checkKey(use) : checkName(use)).stream();
  }

  /** The operator mounts only the Secrets that an Alertmanager lists. */
  private Stream<AuditFinding> checkMountedFile(ConfigFile setting) {
    Matcher path = MOUNTED.matcher(setting.text());
    List<Manifest> servers =
        path.matches() ? wiring.repository().ofKind("Alertmanager") : List.of();
    if (servers.isEmpty()) {
      return Stream.empty();
    }
    if (servers.stream().anyMatch(each -> mayMount(each, path.group(1)))) {
      return check(
          new SecretUse(DataObject.SECRET, path.group(1), path.group(2), setting.origin()));
    }
    return Stream.of(
        ConnectionChecks.BROKEN_REFERENCE.warning(
            setting.origin(),
            "Alertmanager does not mount the Secret " + path.group(1),
            "list it in the secrets of the Alertmanager, or correct the path"));
  }

  private static boolean mayMount(Manifest alertmanager, String secret) {
    ConfigFile file = alertmanager.file();
    return alertmanager.provenance().doubt().isPresent()
        || !file.items("spec", "volumeMounts").isEmpty()
        || file.texts("spec", "secrets").stream()
            .anyMatch(each -> each.equals(secret) || Placeholders.areIn(each));
  }

  /** An object that something else uses is not the one that a reference misspells. */
  private List<DataObject> findUnused() {
    Stream<ConfigFile> specs =
        wiring.repository().manifests().stream()
            .filter(each -> !each.kind().endsWith(DataObject.SECRET))
            .flatMap(each -> each.file().part("spec").stream());
    Set<String> mentioned =
        specs
            .flatMap(ConfigFile::descendants)
            // The name of a volume often repeats that of its source.
            .filter(each -> !each.root().path().matches(".*volume(s|Mounts)\\[\\d+]\\.name"))
            .map(ConfigFile::text)
            .collect(Collectors.toSet());
    return defined.stream().filter(each -> !mentioned.contains(each.name())).toList();
  }

  private Optional<AuditFinding> checkName(SecretUse use) {
    if (unused == null) {
      unused = findUnused();
    }
    Stream<DataObject> misspelled =
        defined.stream()
            .filter(
                each ->
                    each.creator().equals(use.name())
                        || Spellings.isMisspelling(each.name(), use.name()));
    Stream<DataObject> near =
        unused.stream()
            .filter(
                each -> Spellings.areNear(each.name(), use.name()) && !wiring.overlays().renames())
            .filter(
                each ->
                    use.key().isEmpty()
                        ? !each.keys().contains("alertmanager.yaml")
                        : each.mayHave(use.key()));
    return Stream.concat(misspelled, near)
        .filter(each -> each.kind().equals(use.kind()) && !Placeholders.areIn(each.name()))
        .findFirst()
        .map(
            meant ->
                ConnectionChecks.BROKEN_REFERENCE
                    .warning(
                        use.origin(),
                        "nothing in these files creates the %s %s"
                            .formatted(use.kind(), use.name()),
                        "use the same name in both places")
                    .because(meant.origin().says("creates " + meant.name()))
                    .unless(wiring.scripts().to(use.name())));
  }

  private Optional<AuditFinding> checkKey(SecretUse use) {
    List<DataObject> named = objectsOf(use);
    if (use.key().isEmpty()
        || named.isEmpty()
        || wiring.overlays().mayPatch(use.key())
        || named.stream()
            .anyMatch(each -> each.mayHave(use.key()) || each.mayHave(use.key() + ".gz"))) {
      return Optional.empty();
    }
    return Optional.of(
        ConnectionChecks.BROKEN_REFERENCE
            .warning(
                use.origin(),
                "the %s %s has no key %s".formatted(use.kind(), use.name(), use.keyToShow()),
                "use the same key in both places")
            .because(
                named
                    .get(0)
                    .origin()
                    .says("its keys are " + Listing.of(List.copyOf(named.get(0).keys()), 6))));
  }
}
