package dev.skew.alerts.audit;

import dev.skew.alerts.evidence.Answer;
import dev.skew.alerts.evidence.Conclusion;
import dev.skew.alerts.evidence.Fact;
import dev.skew.alerts.evidence.Origin;
import dev.skew.alerts.repository.ConfigFile;
import dev.skew.alerts.repository.Container;
import dev.skew.alerts.repository.FileNames;
import dev.skew.alerts.repository.Mount;
import dev.skew.alerts.repository.Subject;
import dev.skew.alerts.repository.UnreadFile;
import dev.skew.alerts.wiring.PrometheusServer;
import dev.skew.alerts.wiring.RulePatterns;
import dev.skew.alerts.wiring.RuleUnit;
import dev.skew.alerts.wiring.Wiring;
import dev.skew.kernel.text.Listing;
import dev.skew.observe.alert.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out which servers load each file of rules, and reports the files that none does. */
record LoadingAudit(Wiring wiring, List<PrometheusServer> servers, List<AuditFinding> findings) {

  List<PlacedUnit> place(List<RuleUnit> units) {
    List<PlacedUnit> candidates = units.stream().map(this::place).toList();
    Set<String> loadedNames =
        candidates.stream()
            .filter(each -> each.isLoaded().answer().isPossible())
            .flatMap(each -> each.unit().allRules().stream())
            .map(Rule::name)
            .collect(Collectors.toSet());
    List<PlacedUnit> placed = new ArrayList<>();
    for (PlacedUnit each : candidates) {
      placed.add(
          each.isLoaded().answer() == Answer.NO
              ? reportUnloaded(each, loadedNames)
              : reportProblems(each));
    }
    for (PrometheusServer server : servers) {
      if (server.rules() instanceof RulePatterns patterns) {
        reportEmptyPatterns(patterns);
      }
    }
    Optional<Origin> invalid = firstInvalidFile(placed);
    return placed.stream()
        .map(this::checkDeployed)
        .map(
            each ->
                invalid
                    .filter(place -> each.unit().form() == RuleUnit.Form.FILE)
                    .map(
                        place ->
                            each.doubting(
                                place.says("is invalid, which can keep Prometheus from starting")))
                    .orElse(each))
        .toList();
  }

  private Optional<Origin> firstInvalidFile(List<PlacedUnit> placed) {
    return Stream.concat(
            placed.stream()
                .filter(each -> each.isLoaded().answer() == Answer.NO && !each.servers().isEmpty())
                .map(each -> each.unit().file().origin()),
            wiring.unread().stream()
                .filter(
                    each ->
                        each.cause() == UnreadFile.Cause.INVALID
                            && (each.subjects().contains(Subject.RULES)
                                || each.subjects().contains(Subject.PROMETHEUS)))
                .map(UnreadFile::origin))
        .filter(place -> !isMeasured())
        .findFirst();
  }

  /**
   * Finds a resource that its kustomization omits, and rules that only a configuration which
   * nothing runs loads.
   */
  private PlacedUnit checkDeployed(PlacedUnit placed) {
    ConfigFile file = placed.unit().file();
    if (isMeasured() || placed.servers().isEmpty()) {
      return placed;
    }
    if (placed.unit().form() == RuleUnit.Form.FILE) {
      boolean isSpare =
          placed.servers().stream().allMatch(index -> servers.get(index).container().isEmpty())
              && servers.stream().anyMatch(each -> each.container().isPresent());
      return isSpare
          ? placed.doubting(
              servers
                  .get(placed.servers().get(0))
                  .origin()
                  .says("loads the file, but no container is known to run this configuration"))
          : placed;
    }
    Optional<ConfigFile> kustomization =
        wiring
            .overlays()
            .beside(file)
            .filter(
                each ->
                    placed.unit().form() == RuleUnit.Form.RESOURCE
                        && wiring.references().to(FileNames.last(file.id())).isEmpty());
    if (kustomization.isEmpty()) {
      return placed;
    }
    Fact omission = kustomization.get().originAt("resources").says("does not list it");
    findings.add(
        Check.NOT_LOADED
            .at(
                file.origin(),
                Level.WARNING,
                "no kustomization or script deploys this file",
                "add it to resources, or delete it")
            .affecting(placed.alertNames())
            .because(omission));
    return placed.doubting(omission);
  }

  private PlacedUnit place(RuleUnit unit) {
    List<Conclusion> conclusions = new ArrayList<>();
    List<Integer> certain = new ArrayList<>();
    List<Integer> possible = new ArrayList<>();
    for (int i = 0; i < servers.size(); i++) {
      Optional<Conclusion> loads = servers.get(i).rules().loads(unit);
      loads.ifPresent(conclusions::add);
      Answer answer = loads.map(Conclusion::answer).orElse(Answer.NO);
      if (answer.isPossible()) {
        (answer == Answer.YES ? certain : possible).add(i);
      }
    }
    // A name of a file or a ConfigMap can recur in each environment, and then means the nearest.
    List<Integer> all = Stream.concat(certain.stream(), possible.stream()).toList();
    List<Integer> nearest =
        FileNames.nearest(
            unit.file().origin().source(), all, index -> servers.get(index).origin().source());
    List<Integer> likely =
        all.stream()
            .filter(
                index ->
                    unit.form() != RuleUnit.Form.FILE
                        || (certain.contains(index) && !Mount.isEmbedded(unit.file().id()))
                        || nearest.contains(index))
            .toList();
    return new PlacedUnit(
        unit, conclusions.isEmpty() ? Conclusion.UNKNOWN : Conclusion.any(conclusions), likely);
  }

  private PlacedUnit reportUnloaded(PlacedUnit placed, Set<String> loadedNames) {
    RuleUnit unit = placed.unit();
    Optional<Fact> otherUser = otherUser(unit);
    if (otherUser.isPresent()) {
      return reportProblems(
          new PlacedUnit(unit, Conclusion.of(Answer.UNKNOWN, otherUser.get()), List.of()));
    }
    if (unit.allRules().isEmpty()) {
      return placed;
    }
    Optional<Fact> doubt = doubt(unit);
    boolean isCopy = unit.allRules().stream().map(Rule::name).allMatch(loadedNames::contains);
    boolean isResource = unit.form() == RuleUnit.Form.RESOURCE;
    String message =
        isResource ? "no Prometheus selects this PrometheusRule" : "no Prometheus loads this file";
    String fix =
        isResource
            ? "give it the labels and the namespace that Prometheus selects, or widen the selector"
            : "list the file in rule_files and mount it at that path, or delete it";
    Level level =
        doubt.isPresent() || isCopy
            ? Level.NOTE
            : placed.alertNames().isEmpty() ? Level.WARNING : Level.ERROR;
    AuditFinding finding =
        Check.NOT_LOADED
            .at(
                unit.file().origin(),
                level,
                message + (isCopy ? ", but other files have rules of the same names" : ""),
                fix)
            .affecting(placed.alertNames())
            .because(placed.isLoaded().evidence())
            .because(doubt.stream().toList());
    findings.add(finding);
    return level == Level.NOTE
        ? new PlacedUnit(unit, new Conclusion(Answer.UNKNOWN, finding.evidence()), List.of())
        : placed;
  }

  /**
   * Another ruler that mounts the file, or a Prometheus whose configuration is not in the
   * repository.
   */
  private Optional<Fact> otherUser(RuleUnit unit) {
    List<Origin> understood =
        servers.stream().flatMap(each -> each.container().stream()).map(Container::origin).toList();
    return wiring.containers().stream()
        .filter(
            each ->
                each.program().matches("vmalert|loki|mimir|thanos|cortex")
                    || (each.program().equals("prometheus")
                        && !each.hasOtherFiles()
                        && !isMeasured()))
        .filter(
            each ->
                !understood.contains(each.origin()) && !each.pathsOf(unit.file().id()).isEmpty())
        .findFirst()
        .map(each -> each.origin().says(each.name() + " mounts the file"));
  }

  private boolean isMeasured() {
    return servers.stream().anyMatch(each -> each.origin().kind() == Origin.Kind.MEASURED);
  }

  /** Why something that Skew has not read may load the rules. */
  private Optional<Fact> doubt(RuleUnit unit) {
    if (isMeasured()) {
      return Optional.empty();
    }
    if (unit.form() != RuleUnit.Form.FILE) {
      return wiring.otherOperatedServer();
    }
    Optional<Fact> uploader =
        wiring.references().to("mimirtool").or(() -> wiring.references().to("cortextool"));
    Optional<Fact> unread =
        wiring.unread().stream()
            .filter(
                each ->
                    each.subjects().contains(Subject.PROMETHEUS)
                        && wiring
                            .repository()
                            .isNear(unit.file().origin().source(), each.origin().source()))
            .findFirst()
            .map(each -> each.origin().says("was not read, and may load it"));
    if (uploader.isPresent() || unread.isPresent()) {
      return uploader.or(() -> unread);
    }
    String id = unit.file().id();
    if (servers.stream()
        .flatMap(each -> each.container().stream())
        .anyMatch(each -> !each.pathsOf(id).isEmpty())) {
      return Optional.empty();
    }
    boolean isNear =
        servers.stream()
            .anyMatch(
                each ->
                    each.rules() instanceof RulePatterns patterns
                        && Mount.isEmbedded(id) == Mount.isEmbedded(patterns.config().id())
                        && wiring
                            .repository()
                            .isNear(unit.file().origin().source(), each.origin().source()));
    return isNear
        ? wiring.references().to(FileNames.last(id))
        : Optional.of(Origin.ASSUMED.says("the file is not for a server outside this repository"));
  }

  /** Prometheus and its operator reject a whole file for one error. */
  private PlacedUnit reportProblems(PlacedUnit placed) {
    RuleUnit unit = placed.unit();
    unit.rules()
        .skipped()
        .forEach(
            each ->
                findings.add(
                    Check.NOT_READ
                        .at(
                            unit.file().origin(),
                            Level.NOTE,
                            "some rules were not audited: " + each.reason(),
                            "check them with the tools of their own ruler")
                        .affecting(List.of(new AlertName(each.name(), unit.file().origin())))));
    if (unit.form() == RuleUnit.Form.RESOURCE
        && placed.servers().stream()
            .anyMatch(index -> servers.get(index).rules() instanceof RulePatterns)) {
      findings.add(
          Check.INVALID_FILE
              .at(
                  unit.file().origin(),
                  Level.ERROR,
                  "rule_files matches this PrometheusRule, which only the operator can read",
                  "move the file, or keep only its groups")
              .because(placed.isLoaded().evidence()));
    }
    if (unit.problems().isEmpty()) {
      return placed;
    }
    List<Fact> problems = unit.problems().stream().limit(5).toList();
    Origin place = problems.get(0).origin();
    boolean isRejected =
        !unit.file().isTemplate()
            && (unit.form() == RuleUnit.Form.FILE || unit.form() == RuleUnit.Form.RESOURCE)
            && !placed.servers().isEmpty();
    if (!isRejected) {
      findings.add(
          Check.NOT_READ
              .at(
                  place,
                  Level.NOTE,
                  "some rules are not valid for Prometheus as they stand, and may be missing from the audit",
                  "fill in any placeholders and audit the result, or correct the rules")
              .because(problems));
      return placed;
    }
    findings.add(
        Check.INVALID_FILE
            .at(
                place,
                Level.ERROR,
                "the rules are invalid, so none of them is loaded",
                "correct them; skew check lists every problem")
            .affecting(placed.alertNames())
            .because(problems));
    return new PlacedUnit(unit, new Conclusion(Answer.NO, problems), placed.servers());
  }

  /** Prometheus starts without a complaint if a pattern matches nothing. */
  private void reportEmptyPatterns(RulePatterns patterns) {
    Stream<String> ids =
        Stream.concat(
            wiring.repository().files().keySet().stream(),
            wiring.repository().documents().stream().map(ConfigFile::id));
    List<String> paths =
        Stream.concat(ids, wiring.repository().skipped().stream())
            .flatMap(id -> patterns.pathsOf(id).stream())
            .flatMap(path -> Stream.of(path, FileNames.rendered(path)))
            .toList();
    for (RulePatterns.Entry entry : patterns.entries()) {
      // A file with a fitting name has a finding of its own, or is mounted by an override.
      if (entry.isKnown()
          && entry.isUnexplained()
          && paths.stream().noneMatch(entry.matchesPath())) {
        Container container = patterns.container().orElseThrow();
        boolean isOptional = entry.path().contains("*") && patterns.entries().size() > 1;
        boolean mayExist =
            wiring.references().to(FileNames.last(entry.path())).isPresent()
                || wiring.firstUnread(Subject.RULES).isPresent();
        findings.add(
            Check.MISSING_RULE_FILE
                .at(
                    entry.origin(),
                    isOptional || mayExist ? Level.NOTE : Level.WARNING,
                    entry.path() + " matches no file",
                    "mount the rules at this path, or correct the path")
                .because(
                    container
                        .origin()
                        .says(
                            container.name()
                                + " mounts "
                                + Listing.of(
                                    container.mounts().stream().map(Mount::target).toList(), 6))));
      }
    }
  }
}
