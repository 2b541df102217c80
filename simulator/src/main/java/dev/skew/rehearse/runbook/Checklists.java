package dev.skew.rehearse.runbook;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.AlertState;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.rehearse.runbook.Evidence.TypedLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The runbooks of a run, and how far people are with them. Used by the thread of the run alone;
 * whoever looks changes nothing.
 */
public final class Checklists {

  /** Lines that are remembered; who typed more has done little else. */
  private static final int MOST_LINES = 10_000;

  private final List<Runbook> runbooks;
  private final SiteRecorder site;
  private final Monitoring monitoring;
  private final List<TypedLine> typed = new ArrayList<>();
  private final List<Tick> ticks = new ArrayList<>();
  private final Evidence evidence;

  /**
   * @param site follows the run
   * @param monitoring does so too, with the alert rules that point to runbooks
   */
  public Checklists(List<Runbook> runbooks, SiteRecorder site, Monitoring monitoring) {
    this.runbooks = RunbookPack.adapted(runbooks, monitoring);
    this.site = site;
    this.monitoring = monitoring;
    this.evidence = new Evidence(site, monitoring, typed);
  }

  public List<Runbook> runbooks() {
    return runbooks;
  }

  /** Whether one of a runbook's alerts fires. */
  public boolean isCalledFor(Runbook runbook) {
    Set<String> firing =
        monitoring.episodes().stream()
            .filter(each -> each.state() == AlertState.FIRING)
            .map(AlertEpisode::alertName)
            .collect(Collectors.toSet());
    return runbook.alerts().stream().anyMatch(firing::contains);
  }

  /** How far people are with a runbook; empty for a name that none has. */
  public Optional<Checklist> of(String name) {
    return runbooks.stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .map(
            runbook ->
                new Checklist(
                    runbook,
                    isCalledFor(runbook),
                    new Progress(runbook, evidence, ticksOf(name)).items()));
  }

  private List<Tick> ticksOf(String name) {
    return ticks.stream().filter(each -> each.runbook().equals(name)).toList();
  }

  /** Somebody typed a line in a shell. */
  public void typed(String line) {
    if (typed.size() < MOST_LINES) {
      typed.add(new TypedLine(site.premises().nowNanos(), line));
    }
  }

  /** Somebody ticked a step by hand. */
  public void tick(Tick tick) {
    ticks.add(tick);
  }
}
