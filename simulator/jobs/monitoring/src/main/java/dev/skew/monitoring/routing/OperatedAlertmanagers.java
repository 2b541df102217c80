package dev.skew.monitoring.routing;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.operator.Hindrances;
import dev.skew.monitoring.operator.OperatorSelection;
import dev.skew.monitoring.operator.Unselected;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.DataObject;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Manifest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Builds the configuration of each Alertmanager resource as the operator does ({@code
 * pkg/alertmanager/operator.go}).
 */
final class OperatedAlertmanagers {
  static final String KEY = "alertmanager.yaml";

  private final Deployment deployment;
  private final RouterReader reader;
  private final List<Manifest> resources;
  private final List<Branch> branches = new ArrayList<>();
  private final List<Unselected> unselected = new ArrayList<>();
  private final Set<Origin> baseFiles = new TreeSet<>();
  private final List<Operated> all = new ArrayList<>();

  /** An Alertmanager with its resource. */
  record Operated(OperatorSelection resource, Alertmanager alertmanager) {}

  OperatedAlertmanagers(
      Deployment deployment, List<OperatorSelection> selections, RouterReader reader) {
    this.deployment = deployment;
    this.reader = reader;
    this.resources =
        deployment.objects("AlertmanagerConfig").stream()
            .sorted(Comparator.comparing(this::qualifiedName))
            .toList();
    for (Manifest resource : resources) {
      if (selections.stream().noneMatch(each -> isBaseOf(each, resource))) {
        reader.branch(resource).ifPresent(branches::add);
        Conclusion isSelected =
            Conclusion.any(selections.stream().map(each -> each.selects(resource)).toList());
        if (!selections.isEmpty() && !isSelected.isPossible()) {
          unselected.add(
              new Unselected(resource, isSelected.evidence(), List.of(Branch.partOf(resource))));
        }
      }
    }
    selections.forEach(this::build);
  }

  List<Operated> all() {
    return all;
  }

  List<Unselected> unselected() {
    return unselected;
  }

  boolean isBase(ConfigFile file) {
    return baseFiles.contains(file.origin());
  }

  /** The branches as an Alertmanager outside the files would get them by default. */
  List<Branch> presumedBranches() {
    Conclusion isSelected =
        Conclusion.yes(
            Origin.ASSUMED.says(
                "the Alertmanager of your cluster selects your AlertmanagerConfig resources"));
    return branches.stream()
        .map(
            each ->
                each.includedIf(isSelected)
                    .restrictedTo(namespaceOf(each.resource()), Origin.ASSUMED))
        .toList();
  }

  private void build(OperatorSelection server) {
    List<Branch> own = branchesOf(server);
    for (Alertmanager base : basesOf(server, !own.isEmpty())) {
      reader.report(Hindrances.of(server), base.part(), Optional.empty());
      base.router()
          .filter(
              tree -> tree.hasBase() && !server.spec().has("alertmanagerConfiguration", "global"))
          .ifPresent(tree -> checkDefaults(server, tree, own));
      all.add(
          new Operated(
              server,
              base.with(own)
                  .inUseIf(server.manifest().provenance().qualify(Conclusion.YES))
                  .inUseIf(server.isStarted())));
    }
  }

  private void checkDefaults(OperatorSelection server, Router base, List<Branch> own) {
    Optional<Fact> doubt =
        server
            .manifest()
            .provenance()
            .doubt()
            .or(() -> base.isComplete().assumptions().stream().findFirst());
    own.stream()
        .filter(
            each -> each.isIncluded().answer() == Answer.YES && each.content().routes().size() > 1)
        .forEach(
            each ->
                reader.report(
                    ResourceRules.missingDefaults(each.content(), base.file()),
                    base.part(),
                    doubt));
  }

  /** Of several resources with one name, which belong to different clusters, the nearest count. */
  private List<Branch> branchesOf(OperatorSelection server) {
    Set<Part> orphans =
        unselected.stream()
            .map(each -> Branch.partOf(each.resource()))
            .collect(Collectors.toSet()); // never iterated
    Map<String, List<Branch>> byName = new TreeMap<>();
    for (Branch branch : branches) {
      Conclusion isSelected = server.selects(branch.resource());
      if (isSelected.isPossible() || orphans.contains(branch.part())) {
        byName
            .computeIfAbsent(qualifiedName(branch.resource()), key -> new ArrayList<>())
            .add(restricted(branch.includedIf(isSelected), server));
      }
    }
    return byName.values().stream()
        .flatMap(
            same ->
                FileNames.nearest(
                    server.spec().origin().source(), same, each -> each.part().origin().source())
                    .stream())
        .toList();
  }

  private Branch restricted(Branch branch, OperatorSelection server) {
    Optional<String> namespace = namespaceOf(branch.resource());
    Origin place = server.spec().originAt("alertmanagerConfigMatcherStrategy");
    return switch (server.spec().text("alertmanagerConfigMatcherStrategy", "type")) {
      case "", "OnNamespace" -> branch.restrictedTo(namespace, place);
      case "None" -> branch;
      case "OnNamespaceExceptForAlertmanagerNamespace" -> {
        if (namespace.isEmpty() || server.namespace().isEmpty()) {
          yield branch.includedIf(
              Conclusion.unknown(
                  Doubt.UNPLACED_FILE, place.says("depends on a namespace that is not known")));
        }
        yield namespace.equals(server.namespace()) ? branch : branch.restrictedTo(namespace, place);
      }
      default ->
          branch.includedIf(
              Conclusion.unknown(
                  Doubt.UNINTERPRETED_KEY, place.says("has an unknown matcher strategy")));
    };
  }

  private List<Alertmanager> basesOf(OperatorSelection server, boolean hasBranches) {
    ConfigFile spec = server.spec();
    if (!spec.text("alertmanagerConfiguration", "name").isEmpty()) {
      List<Manifest> named =
          FileNames.nearest(
              spec.origin().source(),
              resources.stream().filter(each -> isBaseOf(server, each)).toList(),
              each -> each.file().origin().source());
      return named.isEmpty()
          ? List.of(
              outside(spec, "AlertmanagerConfig " + spec.text("alertmanagerConfiguration", "name")))
          : named.stream().map(reader::base).toList();
    }
    String secret =
        spec.text("configSecret").isEmpty()
            ? "alertmanager-" + server.manifest().name()
            : spec.text("configSecret");
    List<ConfigFile> files = new SecretFiles(deployment).find(secret, KEY, spec);
    if (files.isEmpty()) {
      return List.of(withoutFile(server, secret, hasBranches));
    }
    files.forEach(each -> baseFiles.add(each.origin()));
    return files.stream()
        .map(each -> reader.checked(each, server.version(), server.manifest().provenance()))
        .toList();
  }

  /** The operator falls back on its default if the Secret or its key is missing. */
  private Alertmanager withoutFile(OperatorSelection server, String secret, boolean hasBranches) {
    ConfigFile spec = server.spec();
    if (server.manifest().provenance().doubt().isPresent()) {
      return outside(spec, "Secret " + secret);
    }
    List<DataObject> created =
        DataObject.in(deployment.repository(), deployment.commands()).stream()
            .filter(each -> each.kind().equals(DataObject.SECRET) && each.name().equals(secret))
            .toList();
    if (!created.isEmpty() && created.stream().noneMatch(each -> each.mayHave(KEY))) {
      return byDefault(
          spec,
          created
              .get(0)
              .origin()
              .says("has no key " + KEY + ", so the operator uses its default configuration"));
    }
    if (created.isEmpty()
        && hasBranches
        && spec.text("configSecret").isEmpty()
        && deployment.references().to(secret).isEmpty()) {
      return byDefault(
          spec, Origin.ASSUMED.says("nothing outside these files creates the Secret " + secret));
    }
    return outside(spec, "Secret " + secret);
  }

  private static Alertmanager byDefault(ConfigFile spec, Fact reason) {
    return Alertmanager.of(Router.ofRoot(spec, "null", Conclusion.yes(reason)));
  }

  private static Alertmanager outside(ConfigFile spec, String object) {
    return Alertmanager.outside(
        spec,
        Conclusion.unknown(
            Doubt.OUTSIDE_SETTINGS, spec.origin().says("takes its routing from the " + object)));
  }

  private boolean isBaseOf(OperatorSelection server, Manifest resource) {
    return !resource.name().isEmpty()
        && server.spec().text("alertmanagerConfiguration", "name").equals(resource.name())
        && deployment.cluster().mayBeIn(resource, server.namespace());
  }

  private Optional<String> namespaceOf(Manifest resource) {
    return deployment.overlays().namespaceOf(resource);
  }

  private String qualifiedName(Manifest resource) {
    return namespaceOf(resource).orElse("") + "/" + resource.name();
  }
}
