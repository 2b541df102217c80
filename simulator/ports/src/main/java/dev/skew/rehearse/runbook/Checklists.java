package dev.skew.rehearse.runbook;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.AlertState;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.PresentSystems;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The runbooks of a run and the progress through them. Confined to the run's thread; reading does
 * not affect the run.
 */
public final class Checklists {

  private static final int MAX_TYPED = 10_000;

  private final List<Runbook> runbooks;
  private final List<Runbook> given;
  private final SiteRecorder site;
  private final Monitoring monitoring;
  private final Set<TypedText> typed = new LinkedHashSet<>();
  private final List<Tick> ticks = new ArrayList<>();
  private final ConditionEvaluator evaluator;

  /**
   * @param site records the run
   * @param monitoring monitors the run, with the alert rules that refer to runbooks
   */
  public Checklists(List<Runbook> runbooks, SiteRecorder site, Monitoring monitoring) {
    this.runbooks = RunbookPack.adapted(runbooks, monitoring);
    this.given = List.copyOf(runbooks);
    this.site = site;
    this.monitoring = monitoring;
    this.evaluator = new ConditionEvaluator(site, monitoring, typed);
  }

  public List<Runbook> runbooks() {
    return runbooks;
  }

  /**
   * The team's runbooks, that of a drill, and the built-in ones of the scenario's systems. The
   * others still open by name.
   */
  List<Runbook> listed() {
    Scenario scenario = monitoring.scenario();
    PresentSystems present = new PresentSystems(scenario);
    Set<String> unlisted =
        given.stream()
            .filter(
                each ->
                    RunbookPack.standard().contains(each)
                        || RunbookPack.of(scenario.model()).contains(each))
            .map(Runbook::name)
            .filter(name -> !present.hasRunbook(name))
            .filter(
                name -> scenario.drill().filter(drill -> drill.runbook().equals(name)).isEmpty())
            .collect(Collectors.toSet());
    return runbooks.stream().filter(each -> !unlisted.contains(each.name())).toList();
  }

  /** Whether one of a runbook's alerts is firing. */
  public boolean isTriggered(Runbook runbook) {
    Set<String> firing =
        monitoring.episodes().stream()
            .filter(each -> each.state() == AlertState.FIRING)
            .map(AlertEpisode::alertName)
            .collect(Collectors.toSet());
    return runbook.alerts().stream().anyMatch(firing::contains);
  }

  /** The runbook for a name, an alert or a {@code runbook_url}. */
  public Optional<Runbook> find(String reference) {
    return TeamRunbooks.find(runbooks, reference).or(() -> forAlert(reference));
  }

  /** Several runbooks can share an alert, and that of the drill fits its system best. */
  private Optional<Runbook> forAlert(String alert) {
    Optional<Runbook> ofDrill =
        monitoring
            .scenario()
            .drill()
            .flatMap(drill -> TeamRunbooks.find(runbooks, drill.runbook()));
    return Stream.concat(ofDrill.stream(), runbooks.stream())
        .filter(each -> each.alerts().contains(alert))
        .findFirst();
  }

  /** The progress through a runbook; empty for an unknown name. */
  public Optional<Checklist> of(String name) {
    return of(name, new HashMap<>());
  }

  /**
   * @param completed the results so far, by name, so that each linked runbook is evaluated once,
   *     also in a cycle
   */
  private Optional<Checklist> of(String name, Map<String, Boolean> completed) {
    return runbooks.stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .map(runbook -> new Checklist(runbook, isTriggered(runbook), items(runbook, completed)));
  }

  private List<Checklist.Item> items(Runbook runbook, Map<String, Boolean> completed) {
    RunbookProgress progress = new RunbookProgress(runbook, evaluator, ticksOf(runbook.name()));
    return ModelFeature.RUNBOOK_BRANCHES.isIn(monitoring.scenario().model())
        ? progress.itemsOnChosenPath(linked -> isComplete(linked, completed))
        : progress.items();
  }

  private boolean isComplete(String name, Map<String, Boolean> completed) {
    if (completed.putIfAbsent(name, false) == null) {
      completed.put(name, of(name, completed).filter(Checklist::isComplete).isPresent());
    }
    return completed.getOrDefault(name, false);
  }

  private List<Tick> ticksOf(String name) {
    return ticks.stream().filter(each -> each.runbook().equals(name)).toList();
  }

  /** Records a line typed in a shell, taking all its commands for actions. */
  public void onTyped(String line) {
    onTyped(new TypedLine(line, List.of()));
  }

  /** Records a line typed in a shell. */
  public void onTyped(TypedLine line) {
    runbooks.stream()
        .flatMap(runbook -> runbook.steps().stream())
        .flatMap(step -> step.textsTypedIn(line).stream())
        .forEach(text -> add(new TypedText(text, site.premises().nowNanos())));
  }

  /**
   * The {@code typed} conditions that lines have met. A replay of the run does not restore them.
   */
  public List<TypedText> typed() {
    return List.copyOf(typed);
  }

  public void add(TypedText text) {
    if (typed.size() < MAX_TYPED) {
      typed.add(text);
    }
  }

  /** Records a step that was checked off manually. */
  public void tick(Tick tick) {
    ticks.add(tick);
  }
}
