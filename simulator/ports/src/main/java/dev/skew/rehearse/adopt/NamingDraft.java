package dev.skew.rehearse.adopt;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.ExampleSignals;
import dev.skew.rehearse.monitor.ScrapedTarget;
import dev.skew.rehearse.monitor.Stack;
import dev.skew.rehearse.scenario.JobSettings;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ScrapeJob;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Infers the names under which the selectors of one alert match. The first selector that needs a
 * label decides its value, so selectors that contradict each other are not accommodated.
 */
final class NamingDraft {
  private static final String EXPORTED = "exported_";
  private static final Pattern ALL = Pattern.compile(".*");
  private static final Pattern HOST = Pattern.compile("([^:]+):.*");

  /** The attributes of signals whose values a team chooses. */
  private static final Set<String> NAMED =
      Set.of(
          "route", "path", "host", "backend", "service", "queue", "name", "pool", "cache", "peer");

  /** No signal measures the depth of a queue of dead letters. */
  private static final String DEAD_LETTERS = "(?i).*(dlq|dead|poison|parking|[-_.]dl$).*";

  private final KnownSeries known;
  private final Evidence evidence;
  private final String file;
  private final Refusals refusals = new Refusals();
  private final @Nullable OwnNames system;
  private final Map<Selection, List<Source>> sources = new LinkedHashMap<>();
  private Naming naming = Naming.NONE;

  NamingDraft(KnownSeries known, Evidence evidence, String file, RuleTracer.Trace trace) {
    this.known = known;
    this.evidence = evidence;
    this.file = file;
    this.system = known.system().map(each -> OwnNames.of(each, known, refusals)).orElse(null);
    trace.selections().forEach(each -> sources.put(each, sourcesOf(each, trace)));
    sources.values().removeIf(List::isEmpty);
    forEachSource(
        (use, source) ->
            use.labels().forEach(label -> adopt(source, use, label, use.matchersOf(label))));
    Set<LabelMatcher> shared = new LinkedHashSet<>();
    sources.keySet().forEach(use -> shared.addAll(use.matchers()));
    shared.removeIf(
        each -> !trace.joins().contains(each.name()) && !LabelKinds.isInstallation(each.name()));
    forEachSource((use, source) -> adoptJoined(source, use, shared));
  }

  private void forEachSource(BiConsumer<Selection, Source> action) {
    sources.forEach((use, all) -> all.forEach(source -> action.accept(use, source)));
  }

  Naming naming() {
    return naming;
  }

  /** Why names that the alert selects were not adopted. */
  Refusals refusals() {
    return refusals;
  }

  private List<Source> sourcesOf(Selection use, RuleTracer.Trace trace) {
    if (system == null || use.metric().isEmpty()) {
      return sourceOf(use, trace).stream().toList();
    }
    if (known.of(use.metric()).isEmpty()) {
      system.missing().reportMetric(use.metric());
    }
    boolean isCustom =
        KnownSeries.isSkewsOwn(use.metric()) && known.binding(use.metric()).isEmpty();
    return isCustom ? List.of() : system.sources().of(use, besides(use, trace));
  }

  /** Any program exports {@code up}, so without another hint it stands for the application. */
  private Optional<Source> sourceOf(Selection use, RuleTracer.Trace trace) {
    List<Source> all = use.metric().isEmpty() ? List.of() : known.sources(use.metric()).toList();
    boolean isTeams = known.profile().metrics().entryOf(use.metric()).isPresent();
    if (all.isEmpty() || (KnownSeries.isSkewsOwn(use.metric()) && !isTeams)) {
      return Optional.empty();
    }
    String component =
        known
            .binding(use.metric())
            .map(each -> ExampleSignals.componentOf(each.signal()))
            .orElse(ExampleSignals.SERVER);
    return known
        .namedBy(use)
        .or(() -> besides(use, trace).filter(all::contains))
        .or(() -> all.stream().filter(each -> each.service().equals(component)).findFirst())
        .or(() -> all.stream().filter(each -> !KnownSeries.isOfLibrary(use.metric())).findFirst());
  }

  /** The only source of another metric that is selected in the same way. */
  private Optional<Source> besides(Selection use, RuleTracer.Trace trace) {
    Stream<String> inAlert =
        trace.selections().stream()
            .filter(
                each -> !use.matchers().isEmpty() && each.matchers().containsAll(use.matchers()))
            .map(Selection::metric);
    return Stream.concat(inAlert, evidence.metricsBeside(use))
        .filter(metric -> !metric.isEmpty() && !KnownSeries.isOfLibrary(metric))
        .map(metric -> known.sources(metric).toList())
        .filter(each -> each.size() == 1 && !each.get(0).job().describesOthers())
        .map(each -> each.get(0))
        .findFirst();
  }

  /** Both operands of a join need its labels, and a label of instances must keep them apart. */
  private void adoptJoined(Source source, Selection use, Set<LabelMatcher> shared) {
    for (LabelMatcher each : shared) {
      if (use.matchersOf(each.name()).isEmpty() && !each.matches("")) {
        adopt(source, use, each.name(), List.of(each));
      }
    }
    for (String label : use.groupings()) {
      if (LabelKinds.isInstance(label) && !source.job().describesOthers()) {
        adopt(source, use, label, List.of(LabelMatcher.of(LabelMatcher.Kind.NOT_EQUAL, label, "")));
      }
    }
  }

  private void adopt(Source source, Selection use, String label, List<LabelMatcher> matchers) {
    matchers.stream()
        .filter(each -> each.kind() == LabelMatcher.Kind.EQUAL && WantedValue.isPlaceholder(each))
        .forEach(each -> refusals.add(each + " seems to be a variable; render the template first"));
    List<KnownSeries.Example> examples =
        known.of(use.metric()).stream().filter(each -> each.source().equals(source)).toList();
    ScrapedTarget target = examples.get(0).target();
    WantedValue wanted = new WantedValue(matchers);
    String own = label.startsWith(EXPORTED) ? label.substring(EXPORTED.length()) : label;
    boolean isExported = examples.stream().anyMatch(each -> each.exports(label));
    if (!isExported && !own.equals(label) && examples.get(0).labels().has(own)) {
      if (!wanted.accepts("") && !target.labels().has(own) && isTargetLabel(source, use, own)) {
        add(new Naming.Step(source, /* isTarget= */ true, own, ALL, WantedValue.ANY));
        rename(source, use, label, wanted, examples);
      }
    } else if (isExported) {
      rename(source, use, label, wanted, examples);
    } else if (system != null) {
      label(system.targetLabels(), use, label, wanted, examples);
    } else if (!wanted.accepts(naming.apply(examples.get(0).labels(), target).get(label))
        && (target.labels().has(label) || isTargetLabel(source, use, label))
        && !isDeclared(target, label)) {
      addTargetStep(use, label, wanted, target);
    }
  }

  /** Labels the targets of one source of a system. */
  private void label(
      OwnTargetLabels names,
      Selection use,
      String label,
      WantedValue wanted,
      List<KnownSeries.Example> examples) {
    Source source = examples.get(0).source();
    ScrapedTarget target = examples.get(0).target();
    Optional<String> service = names.serviceName(target, label, wanted);
    if (service.isPresent()) {
      naming = naming.with(List.of(new Naming.Step(source, true, label, ALL, service.get())));
    } else if (examples.stream()
            .noneMatch(
                each -> wanted.accepts(naming.apply(each.labels(), each.target()).get(label)))
        && (target.labels().has(label) || isTargetLabel(source, use, label))
        && names.mayAdopt(use, sources.getOrDefault(use, List.of()), label, wanted, target)) {
      addTargetStep(use, label, wanted, target);
    }
  }

  private void addTargetStep(
      Selection use, String label, WantedValue wanted, ScrapedTarget target) {
    Source source = Source.of(target.discovered());
    targetStep(source, label, wanted, target)
        .filter(step -> isValid(Subjects.of(source, use.metric(), label), step))
        .ifPresent(this::add);
  }

  private boolean isTargetLabel(Source source, Selection use, String label) {
    if (LabelKinds.isInstallation(label)
        || Subjects.of(source, use.metric(), label).filter(Subjects::isTargetLabel).isPresent()) {
      return true;
    }
    if (source.job().describesOthers()
        || LabelKinds.isDimension(label)
        || !Labels.isLegacyName(label)
        || label.startsWith("__")) {
      return false;
    }
    return LabelKinds.isApplication(label)
        || LabelKinds.isInstance(label)
        || evidence.isTargetLabel(label)
        || source.job().equals(ScrapeJob.BLACKBOX);
  }

  /** What the user's profile says about a label stands, unless it comes from the scenario. */
  private boolean isDeclared(ScrapedTarget target, String label) {
    MonitoringProfile profile = known.profile();
    JobSettings settings = target.discovered().settings(profile);
    boolean hasOwnServices =
        !Source.of(target.discovered()).service().isEmpty() && !profile.services().isEmpty();
    String value = settings.labels().get(label);
    return hasOwnServices
        || !settings.relabeling().isEmpty()
        || (value != null && !value.contains("${"))
        || (label.equals("job") && !settings.name().equals(target.discovered().job().label()));
  }

  /** One value for a label of instances fits only the machine that faults hit. */
  private Optional<Naming.Step> targetStep(
      Source source, String label, WantedValue wanted, ScrapedTarget target) {
    Function<Pattern, Function<String, Naming.Step>> step =
        from -> to -> new Naming.Step(source, /* isTarget= */ true, label, from, to);
    if (!LabelKinds.isInstance(label) || source.job().equals(ScrapeJob.BLACKBOX)) {
      return wanted.constant().map(step.apply(ALL));
    }
    boolean isMachine = source.job().equals(ScrapeJob.NODE);
    boolean hitsFirst = isMachine || !source.service().isEmpty();
    // A number tells apart only the machines of one group.
    String first = target.discovered().node().replaceFirst("-\\d+$", "");
    String machines = system == null ? ExampleSignals.HOSTS : first;
    String group = isMachine ? machines : "[^:]+";
    return wanted
        .withHost(target.discovered().host())
        .map(step.apply(HOST))
        .or(() -> wanted.withNumber().map(step.apply(Pattern.compile(group + "-(\\d):.*"))))
        .or(
            () ->
                wanted
                    .constant()
                    .filter(value -> hitsFirst)
                    .map(step.apply(Pattern.compile(group + "-0:.*"))));
  }

  /** Changes a label of the exporter, if its values are names. */
  private void rename(
      Source source,
      Selection use,
      String label,
      WantedValue selected,
      List<KnownSeries.Example> examples) {
    String own = label.startsWith(EXPORTED) ? label.substring(EXPORTED.length()) : label;
    List<String> values =
        ofSameKind(
            selected,
            examples.stream()
                .map(each -> each.labels().get(each.labels().has(label) ? label : own))
                .filter(each -> !each.isEmpty())
                .distinct()
                .toList());
    Optional<Subjects> listed =
        Subjects.of(source, use.metric(), own).filter(each -> !each.isTargetLabel());
    if (listed.isEmpty() && !isNamed(use.metric(), own)) {
      return;
    }
    boolean needsQueue = isQueue(use) && values.stream().noneMatch(selected::accepts);
    WantedValue wanted = needsQueue ? selected.without(label, DEAD_LETTERS) : selected;
    if (wanted.constant().isEmpty() && selected.constant().isPresent()) {
      refusals.add(
          selected.constant().get() + " seems to hold dead letters, whose number is not simulated");
      return;
    }
    String any = values.stream().map(Pattern::quote).collect(Collectors.joining("|"));
    Pattern subject =
        system == null
            ? Pattern.compile(listed.map(Subjects::subject).orElse(any))
            : system
                .exporterLabels()
                .valuesToRename(use, sources.getOrDefault(use, List.of()), label, wanted, listed)
                .orElse(null);
    if (subject == null) {
      return;
    }
    List<Matcher> subjects =
        values.stream().map(subject::matcher).filter(Matcher::matches).toList();
    if (subjects.stream().allMatch(each -> wanted.accepts(each.group()))
        || (listed.isEmpty() && values.stream().anyMatch(wanted::accepts))) {
      return;
    }
    Optional<String> name =
        subject.groupCount() == 0
            ? wanted.constant()
            : wanted.withSuffix(subjects.stream().map(each -> each.group(1)).toList());
    for (Source each : sourcesToRename(source, listed)) {
      name.map(to -> new Naming.Step(each, /* isTarget= */ false, label, subject, to))
          .filter(step -> isValid(listed, step))
          .ifPresent(this::add);
    }
  }

  /** An object that several exporters describe, such as a pod, gets its new name in all of them. */
  private static List<Source> sourcesToRename(Source source, Optional<Subjects> listed) {
    List<String> jobs = listed.map(Subjects::jobs).orElse(List.of());
    return jobs.size() > 1
        ? jobs.stream().map(job -> new Source(ScrapeJob.named(job), "")).toList()
        : List.of(source);
  }

  /** A health check and a route of users never stand for each other. */
  static List<String> ofSameKind(WantedValue wanted, List<String> values) {
    boolean wantsCheck =
        values.stream().anyMatch(Stack::isHealthPath)
            && wanted.constant().filter(CheckRequests::isCheck).isPresent();
    return values.stream().filter(each -> Stack.isHealthPath(each) == wantsCheck).toList();
  }

  private boolean isQueue(Selection use) {
    return known
        .binding(use.metric())
        .filter(each -> each.signal().attributes().contains("queue"))
        .isPresent();
  }

  private boolean isNamed(String metric, String label) {
    return known
        .binding(metric)
        .map(each -> each.labels().get(label))
        .filter(rule -> !rule.variables().isEmpty() && NAMED.containsAll(rule.variables()))
        .isPresent();
  }

  private boolean isValid(Optional<Subjects> listed, Naming.Step step) {
    boolean isValid =
        listed
            .map(each -> each.valid().test(step.to().replace(WantedValue.PART, "-0")))
            .orElse(true);
    if (!isValid) {
      refusals.add(
          LabelMatcher.equal(step.label(), step.value())
              + " is not a value that this exporter has");
    }
    return isValid;
  }

  private void add(Naming.Step step) {
    evidence
        .correctionOf(file, step.label(), step.to())
        .ifPresentOrElse(
            other ->
                refusals.add(
                    "%s may be a misspelling of \"%s\""
                        .formatted(LabelMatcher.equal(step.label(), step.to()), other)),
            () -> naming = naming.with(List.of(step)));
  }
}
