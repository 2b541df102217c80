package dev.skew.monitoring.routing;

import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.evidence.Version;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Provenance;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.repository.UnreadFile;
import dev.skew.monitoring.schema.Program;
import dev.skew.observe.pager.Redaction;
import dev.skew.observe.pager.RoutingDocument;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads base configurations and branches, and reports what their programs refuse. */
public final class RouterReader {
  private static final Program OPERATOR = Program.strict("the operator", Optional.empty());

  /** A program stops at its first problem, and many others follow from that. */
  private static final int MAX_OBJECTIONS = 5;

  private final Deployment deployment;
  private final List<UnreadFile> unread;
  private final List<Objection> objections;
  private final ReplacedValues replaced;

  /** A value reports its problems only to its first reader. */
  private final Map<Place, TreeReading> readings = new HashMap<>(); // never iterated

  private enum Form {
    FILE,
    BASE_RESOURCE,
    RESOURCE,
    PLAIN_BRANCH;

    Optional<RoutingDocument> read(YamlValue value) {
      return switch (this) {
        case FILE -> RoutingDocument.read(value);
        case BASE_RESOURCE -> RoutingDocument.readBaseResource(value);
        case RESOURCE -> Optional.of(RoutingDocument.readResource(value));
        case PLAIN_BRANCH -> Optional.of(RoutingDocument.readPlainBranch(value));
      };
    }
  }

  private record Place(Problems ofText, int line, String path, Form form) {}

  public RouterReader(Deployment deployment, List<UnreadFile> unread, List<Objection> objections) {
    this.deployment = deployment;
    this.unread = unread;
    this.objections = objections;
    this.replaced = new ReplacedValues(deployment);
  }

  /** Reads a configuration of another program, whose integrations have other settings. */
  public Alertmanager unchecked(ConfigFile file) {
    TreeReading reading = read(file, Form.FILE);
    report(
        refusals(file, reading, Program.strict("the server", Optional.empty())),
        Router.partOf(file),
        Optional.empty());
    return running(file, reading);
  }

  /** Reads a configuration, and checks it as {@code amtool check-config} does. */
  public Alertmanager checked(ConfigFile file, Optional<Version> version) {
    return checked(file, version, Provenance.STATED);
  }

  /** Values of a chart that are not in the files can complete the configuration. */
  Alertmanager checked(ConfigFile file, Optional<Version> version, Provenance ofValues) {
    Provenance provenance = hasMapForList(file) ? Provenance.STATED : ofValues;
    Program program = Program.strict("Alertmanager", version);
    TreeReading reading = read(file, Form.FILE);
    List<Objection> found = ConfigurationRules.check(file, program, Optional.empty());
    if (!found.isEmpty()) {
      found =
          ConfigurationRules.check(
              replaced.asPlaceholders(file),
              program,
              replaced.editorOf(file).or(() -> provenance.assumptions().stream().findFirst()));
    }
    Set<Origin> explained =
        found.stream().map(Objection::place).collect(Collectors.toSet()); // never iterated
    Stream<Objection> ofTree =
        refusals(file, reading, program).stream().filter(each -> !explained.contains(each.place()));
    Set<Origin> gaps = ConfigurationRules.toleratedGaps(file);
    report(
        Stream.concat(found.stream(), ofTree)
            .map(each -> gaps.contains(each.place()) ? emptyEntry(each.place()) : each)
            .toList(),
        Router.partOf(file),
        provenance.doubt().or(() -> logicIn(file)));
    return running(file, reading);
  }

  /** Unknown values can add what is missing, but a map that is merged with them stays a map. */
  private static boolean hasMapForList(ConfigFile file) {
    return file.descendants()
        .flatMap(
            each ->
                Stream.of("routes", "receivers", "inhibit_rules")
                    .flatMap(key -> each.part(key).stream()))
        .anyMatch(list -> !list.entries().isEmpty() && !list.hasTemplatedKeys());
  }

  private static Objection emptyEntry(Origin place) {
    return Objection.Kind.UNINTERPRETED_KEY.at(
        place,
        "the effect of an empty entry depends on the version of Alertmanager",
        "remove the entry");
  }

  /** Reads an AlertmanagerConfig that is the base of a configuration. */
  Alertmanager base(Manifest resource) {
    ConfigFile spec = resource.file().part("spec").orElse(resource.file());
    TreeReading reading = read(spec, Form.BASE_RESOURCE);
    report(ResourceRules.check(spec, OPERATOR), Router.partOf(spec), patchOf(resource));
    report(refusals(spec, reading, OPERATOR), Router.partOf(spec), patchOf(resource));
    return running(spec, reading);
  }

  /** Reads an AlertmanagerConfig; empty if it has no {@code spec}. */
  public Optional<Branch> branch(Manifest resource) {
    return resource
        .file()
        .part("spec")
        .flatMap(
            spec -> branch(resource, spec, Form.RESOURCE, ResourceRules.check(spec, OPERATOR)));
  }

  private Optional<Branch> branch(
      Manifest resource, ConfigFile spec, Form form, List<Objection> ofSettings) {
    TreeReading reading = read(spec, form);
    List<Objection> found = new ArrayList<>(refusals(spec, reading, OPERATOR));
    found.addAll(ofSettings);
    Optional<Fact> patch = patchOf(resource);
    report(found, Branch.partOf(resource), patch);
    Conclusion isRead =
        reading.gap().map(place -> Alertmanager.unread(place).isInUse()).orElse(Conclusion.YES);
    Conclusion isAccepted =
        found.stream().map(each -> effectOf(each.unless(patch))).reduce(isRead, Conclusion::and);
    return reading
        .router()
        .map(content -> new Branch(resource, content, isAccepted, Optional.empty()));
  }

  /** Reads a resource whose {@code spec} has the keys of {@code alertmanager.yml}. */
  public Optional<Branch> plainBranch(Manifest resource, ConfigFile spec) {
    return branch(resource, spec, Form.PLAIN_BRANCH, List.of());
  }

  private static Conclusion effectOf(Objection objection) {
    Fact fact = objection.place().says(objection.message());
    return switch (objection.kind()) {
      case REFUSED, REFUSED_KEY ->
          objection.unless().isEmpty()
              ? Conclusion.no(fact)
              : Conclusion.unknown(Doubt.SUSPECTED_DEFECT, fact);
      case IGNORED_KEY, UNINTERPRETED_KEY -> Conclusion.unknown(Doubt.UNINTERPRETED_KEY, fact);
    };
  }

  private Optional<Fact> patchOf(Manifest resource) {
    return deployment.overlays().mayPatch(resource, "receivers")
            || deployment.overlays().mayPatch(resource, "route")
        ? Optional.of(resource.file().origin().says("a kustomization may patch this resource"))
        : logicIn(resource.file());
  }

  /** Skew reads the lines of a template without its logic, and so can see keys that never meet. */
  private static Optional<Fact> logicIn(ConfigFile file) {
    return file.hasOptionalBlocks()
        ? Optional.of(file.origin().says("is a template with conditions or loops"))
        : Optional.empty();
  }

  private TreeReading read(ConfigFile file, Form form) {
    Place place = new Place(file.problems(), file.root().line(), file.root().path(), form);
    TreeReading reading = readings.get(place);
    if (reading == null) {
      reading = TreeReading.of(file, form::read, deployment.repository());
      readings.put(place, reading);
      reading
          .gap()
          .ifPresent(
              gap ->
                  unread.add(
                      new UnreadFile(
                          gap,
                          Set.of(Subject.ROUTING),
                          UnreadFile.Cause.TEMPLATE,
                          "a placeholder stands for routes or receivers")));
    }
    return reading;
  }

  private List<Objection> refusals(ConfigFile file, TreeReading reading, Program program) {
    if (reading.gap().isPresent()) {
      return List.of();
    }
    DefaultRoutes defaults = new DefaultRoutes(deployment.repository().releases(), file);
    return reading.problems().stream()
        .map(Redaction::of)
        .map(each -> defaults.explain(each, program).orElseGet(() -> refusal(file, each, program)))
        .toList();
  }

  private static Objection refusal(ConfigFile file, Problem problem, Program program) {
    return program.refuses(
        file.originOf(problem),
        "this routing: " + problem.message(),
        "correct " + (problem.path().isEmpty() ? "the file" : problem.path()));
  }

  void report(List<Objection> found, Part part, Optional<Fact> doubt) {
    found.stream()
        .distinct()
        .sorted(Comparator.comparing((Objection each) -> effectOf(each).answer()))
        .limit(MAX_OBJECTIONS)
        .forEach(each -> objections.add(each.against(List.of(part)).unless(doubt)));
  }

  private static Alertmanager running(ConfigFile file, TreeReading reading) {
    return reading
        .router()
        .filter(any -> reading.problems().isEmpty() && reading.gap().isEmpty())
        .map(router -> Alertmanager.of(router).inUseIf(Conclusion.YES.because(file.assumptions())))
        .orElseGet(() -> Alertmanager.unread(file.origin()));
  }
}
