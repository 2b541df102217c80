package dev.skew.alerts.report;

import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.alerts.tuning.UntestedRules;
import dev.skew.judge.gate.Gate;
import dev.skew.judge.gate.Requirement.RequirementResult;
import dev.skew.judge.verdict.Verdict.Kind;
import dev.skew.kernel.text.Listing;
import dev.skew.map.plan.UntestedRule;
import dev.skew.observe.lint.Finding;
import dev.skew.rehearse.adopt.AssumedBinding;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Code;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Limit;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Table.Row;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The sections of a tuning report that answer its question, and those that say what the answer
 * assumes.
 */
record TuneVerdicts(TuneReport report, boolean isDetailed) {
  /** Longer tables are cut unless the report is detailed. */
  private static final Limit ROWS = new Limit(30);

  private static final Limit BINDINGS = new Limit(10);
  private static final int MAX_UNMET = 10;
  private static final int MAX_REASONS = 4;

  /** Whether the table has a row for every alert, and not only for those that need a change. */
  boolean listsAll() {
    return isDetailed || report.tuning().rules().size() <= ROWS.max();
  }

  Section verdicts() {
    List<RuleTuning> rules =
        report.tuning().rules().stream()
            .sorted(Comparator.comparing(each -> each.verdict().kind()))
            .toList();
    return Section.of(
            "Verdicts", table(List.of("verdict", "alert", "basis", "reason"), rows(rules)))
        .withGist(TuneSummary.verdicts(rules))
        .then(Paragraph.onlyIf(!listsAll(), "Use --verbose for the verdict of every alert."))
        .then(Paragraph.all(Explanations.line(rules.stream().flatMap(this::pages)).stream()));
  }

  /** In a short report, alerts with the same result share a row. */
  private List<Row> rows(List<RuleTuning> rules) {
    Map<List<String>, List<RuleTuning>> alike = new LinkedHashMap<>();
    UntestedCauses untested = new UntestedCauses();
    for (RuleTuning rule : rules) {
      if (listsAll()
          && !isDetailed
          && rule.verdict().kind() == Kind.NOT_TESTED
          && !rule.isAssumed()) {
        untested.add(name(rule), rule.verdict().reason(), unknownMetricOf(rule));
      } else if (listsAll() || rule.verdict().kind().isProblem()) {
        List<String> key =
            listsAll() ? List.of(rule.name()) : List.of(basis(rule), rule.verdict().reason());
        alike.computeIfAbsent(key, each -> new ArrayList<>()).add(rule);
      }
    }
    Stream<Row> untestedRows =
        untested.groups().stream()
            .map(each -> Row.of(Kind.NOT_TESTED.text(), each.names(), "-", each.reason()));
    return Stream.concat(alike.values().stream().map(this::row), untestedRows).toList();
  }

  private Row row(List<RuleTuning> alike) {
    RuleTuning rule = alike.get(0);
    Kind kind = rule.verdict().kind();
    return Row.of(
        Text.of(kind.isProblem() ? Tone.BAD : Tone.PLAIN, kind.text()),
        Text.of(name(rule) + (alike.size() == 1 ? "" : " and " + (alike.size() - 1) + " more")),
        Text.of(basis(rule)),
        Text.of(rule.verdict().reason()));
  }

  /**
   * The pages of a verdict and of its proof, if the rule needs a change or the report is detailed.
   */
  private Stream<String> pages(RuleTuning rule) {
    Kind kind = rule.verdict().kind();
    return kind.isProblem() || isDetailed
        ? Stream.concat(
            Stream.of(TuningFormat.page(kind)), rule.facts().proof().map(Finding::page).stream())
        : Stream.empty();
  }

  /** The name of an alert. Among several groups, its group tells it apart if that is enough. */
  String name(RuleTuning rule) {
    String group = report.tuning().groups().size() > 1 ? rule.facts().group() : "";
    boolean isUnique =
        !group.isEmpty()
            && report.tuning().rules().stream()
                    .filter(
                        each ->
                            each.facts().group().equals(group)
                                && each.rule().name().equals(rule.rule().name()))
                    .count()
                == 1;
    String label =
        group.isEmpty() ? "" : Listing.of(report.tuning().groupsOf(rule), TuneReport.MAX_GROUPS);
    return inGroup(isUnique ? rule.rule().name() : rule.name(), label);
  }

  private Optional<String> unknownMetricOf(RuleTuning rule) {
    return report.untested().stream()
        .filter(each -> each.rule().equals(rule.name()))
        .findFirst()
        .flatMap(UntestedRule::unknownMetric);
  }

  static String inGroup(String name, String group) {
    return group.isEmpty() ? name : name + " in " + group;
  }

  private String basis(RuleTuning rule) {
    boolean isRecorded =
        rule.history().filter(each -> each.verdict().kind() != Kind.NOT_TESTED).isPresent();
    if (isRecorded
        && rule.facts().proof().isEmpty()
        && !rule.isAssumed()
        && UntestedRules.evaluated(List.of(rule), report.unsimulated()).isEmpty()) {
      return "history";
    }
    return rule.verdict().kind() == Kind.NOT_TESTED && !rule.isAssumed()
        ? "-"
        : rule.facts().basis().label();
  }

  /** Lists the checks that passed only if they are few and the report is not brief. */
  Section requirements(boolean isBrief) {
    List<RequirementResult> all = report.gateResults();
    boolean isShort = isDetailed || all.size() <= (isBrief ? 0 : 2 * MAX_UNMET);
    List<RequirementResult> unmet =
        all.stream()
            .filter(each -> !each.isMet())
            .sorted(Comparator.comparing(RequirementResult::status))
            .toList();
    List<RequirementResult> shown =
        isShort
            ? all
            : Stream.concat(
                    unmet.stream().filter(each -> hint(each).isEmpty()).limit(MAX_UNMET),
                    unmet.stream().filter(each -> hint(each).isPresent()))
                .toList();
    String passed = "%,d of %,d checks passed".formatted(all.size() - unmet.size(), all.size());
    return Section.of("Requirements", shown.stream().flatMap(this::check).toList())
        .withGist(Text.of(unmet.isEmpty() ? Tone.GOOD : Tone.BAD, passed))
        .then(Paragraph.onlyIf(!isShort, passed + "; use --verbose to list all."));
  }

  private Stream<Block> check(RequirementResult result) {
    Tone tone =
        switch (result.status()) {
          case MET -> Tone.GOOD;
          case NOT_MET -> Tone.BAD;
          case NOT_TESTED -> Tone.WARNING;
        };
    List<String> reasons = new ArrayList<>(abridged(result.reasons()));
    hint(result).ifPresent(reasons::add);
    return Stream.of(
        new Paragraph(Text.of(result.subject() + ": ").then(Text.of(tone, result.verdict()))),
        Items.of(Items.Style.INDENTED, reasons));
  }

  private static Optional<String> hint(RequirementResult result) {
    return Optional.ofNullable(
        switch (result.subject()) {
          case Gate.ALL_TESTED -> "Use --allow-untested to check the tested rules only.";
          case Gate.ALL_CONFIRMED -> "Confirm the bindings in a profile, or use --allow-assumed.";
          case Gate.ALL_WIRED -> "Add the files that the audit lacks, or use --allow-assumed.";
          case Gate.ALL_DELIVERED ->
              "Fix the routing, or use --allow-undelivered if it is intended.";
          default -> null;
        });
  }

  /** Leaves the faults to the map, if there is one. */
  Section differences() {
    boolean hasMap = report.tuning().map().isPresent();
    List<Row> rows =
        Difference.in(report.tuning()).stream()
            .filter(each -> !hasMap || each.subject() != Difference.Subject.FAULT)
            .map(TuneVerdicts::difference)
            .toList();
    return Section.of("Changes from the baseline rules")
        .counting(rows, "change")
        .then(table(List.of("change", "rule or fault", "before", "after"), rows));
  }

  private static Row difference(Difference change) {
    String subject = change.subject().label() + " " + inGroup(change.name(), change.group());
    return Row.of(change.direction().label(), subject, change.before(), change.after());
  }

  Section bindings() {
    List<AssumedBinding> all = report.assumed();
    Limit limit = BINDINGS.unless(isDetailed);
    List<AssumedBinding> shown = limit.shown(all);
    Code profile = Code.of("yaml", TuneReport.confirmingProfile(shown));
    return Section.of("Assumed bindings to review")
        .counting(all, "metric")
        .then(
            Table.of(List.of("metric", "signal", "taken to be"), shown, TuneVerdicts::binding),
            limit.remainder(all, TuneVerdicts::useDetails),
            Paragraph.onlyIf(
                shown.stream().anyMatch(each -> each.yaml().isEmpty()),
                "To confirm a binding of your profile, remove its 'assumed: true'."),
            Paragraph.onlyIf(
                !profile.isEmpty(),
                "To confirm or correct them, add these lines to a file for --profile:"),
            profile);
  }

  private static Row binding(AssumedBinding binding) {
    return Row.of(
        binding.metric(), binding.signal().name().toLowerCase(Locale.ROOT), binding.reason());
  }

  /** The label values that the runs were given so that the selectors match. */
  Section names() {
    Map<String, Set<String>> byGroup = new TreeMap<>();
    for (RuleTuning rule : report.tuning().rules()) {
      if (!rule.facts().names().isEmpty()) {
        byGroup
            .computeIfAbsent(rule.facts().group(), key -> new TreeSet<>())
            .addAll(rule.facts().names());
      }
    }
    boolean isShown = isDetailed || byGroup.size() <= TuneReport.MAX_GROUPS;
    Stream<String> lines =
        byGroup.values().stream().map(names -> String.join(", ", abridged(List.copyOf(names))));
    return Section.of("Adopted names", isShown ? Paragraph.all(lines) : List.of())
        .counting(byGroup.values().stream().flatMap(Set::stream).toList(), "name");
  }

  List<String> abridged(List<String> items) {
    return isDetailed || items.size() <= MAX_REASONS
        ? items
        : Stream.concat(
                items.stream().limit(MAX_REASONS - 1),
                Stream.of("and " + (items.size() - MAX_REASONS + 1) + " more"))
            .toList();
  }

  /** A table that is cut unless the report is detailed. */
  List<Block> table(List<String> columns, List<Row> rows) {
    return ROWS.unless(isDetailed).table(columns, rows);
  }

  static String useDetails(int hidden) {
    return "Use --verbose for the other %,d.".formatted(hidden);
  }
}
