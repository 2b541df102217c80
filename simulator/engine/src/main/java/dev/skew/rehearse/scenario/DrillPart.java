package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.fault.TimelineEntry;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The {@code drill} section of a scenario. Texts that the file omits are empty.
 *
 * <p>Only the level, title, briefing and runbook may be shown before the drill has ended.
 *
 * @param level the level, from 1 to {@link #LEVELS}; empty for a drill outside a course
 * @param runbook the name of the runbook for the page
 * @param pages the names of the alerts expected for the incident
 * @param missingAlerts the names of alerts that the team lacks, which are not evaluated
 * @param warnings if there are any, the only other alerts that the team has; they do not page
 * @param perJobAlerts whether each alert covers all hosts of a job, and so names none
 * @param debrief lessons that hold for every cause
 * @param detection whether lists show it as a detection exercise
 * @param noise whether a drill with a level has decoys, unrelated warnings, deploys and history
 * @param rules like the components up to {@code responder}, paths relative to the scenario file
 * @param exam whether it is scored like a course drill, with shorter limits for detection
 * @param beacons whether the store's version beacons also run during the drill
 */
public record DrillPart(
    List<Clue> hints,
    Optional<Integer> level,
    String title,
    String briefing,
    String runbook,
    List<String> pages,
    List<String> missingAlerts,
    List<String> warnings,
    boolean perJobAlerts,
    String debrief,
    List<Cause> causes,
    boolean detection,
    boolean noise,
    List<String> rules,
    String routing,
    String profile,
    List<String> runbooks,
    List<String> dashboards,
    String responder,
    boolean exam,
    boolean beacons,
    List<Stakeholder> stakeholders,
    List<Diagnosis> diagnoses) {

  public static final int LEVELS = 3;

  /**
   * The first two hints about a fault; its nodes and its repair are derived from the run.
   *
   * @param fault the ID of its timeline entry; empty for all faults without their own hints
   * @param where the first hint: where to look
   * @param what the second hint: the type of fault
   */
  public record Clue(String fault, String where, String what) {}

  /** The debrief for the timeline entries whose {@code cause} has this name. */
  public record Cause(String name, String debrief) {}

  /**
   * A scripted message to the responders.
   *
   * @param after the delay after the first page
   * @param cause the only cause that it accompanies; empty for all
   */
  public record Stakeholder(String from, String text, Duration after, Kind kind, String cause) {

    /** What the debrief makes of a message. */
    public enum Kind implements Keyword {
      NOTE,
      UPDATE_REQUEST,
      WRONG_LEAD
    }
  }

  /**
   * The fault classes that are a complete diagnosis, in place of those of the fault.
   *
   * @param accept their labels; hints and the debrief name the first
   * @param cause the cause to whose faults it applies; may be empty
   * @param fault the ID of the timeline entry to which it applies; may be empty
   */
  public record Diagnosis(List<String> accept, String cause, String fault) {

    public Diagnosis {
      accept = List.copyOf(accept);
    }
  }

  public DrillPart {
    hints = List.copyOf(hints);
    pages = List.copyOf(pages);
    missingAlerts = List.copyOf(missingAlerts);
    warnings = List.copyOf(warnings);
    causes = List.copyOf(causes);
    rules = List.copyOf(rules);
    runbooks = List.copyOf(runbooks);
    dashboards = List.copyOf(dashboards);
    stakeholders = List.copyOf(stakeholders);
    diagnoses = List.copyOf(diagnoses);
  }

  /** A drill that is no exam. */
  public DrillPart(
      List<Clue> hints,
      Optional<Integer> level,
      String title,
      String briefing,
      String runbook,
      List<String> pages,
      List<String> missingAlerts,
      List<String> warnings,
      boolean perJobAlerts,
      String debrief,
      List<Cause> causes,
      boolean detection,
      boolean noise,
      List<String> rules,
      String routing,
      String profile,
      List<String> runbooks,
      List<String> dashboards,
      String responder) {
    this(
        hints,
        level,
        title,
        briefing,
        runbook,
        pages,
        missingAlerts,
        warnings,
        perJobAlerts,
        debrief,
        causes,
        detection,
        noise,
        rules,
        routing,
        profile,
        runbooks,
        dashboards,
        responder,
        /* exam= */ false,
        /* beacons= */ true,
        List.of(),
        List.of());
  }

  /** A drill with all alerts and noise that names no files. */
  public DrillPart(
      List<Clue> hints,
      Optional<Integer> level,
      String title,
      String briefing,
      String runbook,
      List<String> pages,
      String debrief,
      List<Cause> causes,
      boolean detection) {
    this(
        hints, level, title, briefing, runbook, pages, List.of(), List.of(), false, debrief, causes,
        detection, true, List.of(), "", "", List.of(), List.of(), "");
  }

  /** A drill that has only hints. */
  public DrillPart(List<Clue> hints) {
    this(hints, Optional.empty(), "", "", "", List.of(), "", List.of(), false);
  }

  /** The diagnosis for an entry: its own, or else that of its cause, or else that of the drill. */
  public Optional<Diagnosis> diagnosisOf(TimelineEntry entry) {
    return diagnoses.stream()
        .filter(each -> each.fault().isEmpty() || each.fault().equals(entry.id()))
        .filter(each -> each.cause().isEmpty() || each.cause().equals(entry.cause()))
        .min(
            Comparator.comparing((Diagnosis each) -> each.fault().isEmpty())
                .thenComparing(each -> each.cause().isEmpty()));
  }

  /** Whether it refers to other files. */
  public boolean namesFiles() {
    return !Stream.of(rules, runbooks, dashboards).allMatch(List::isEmpty)
        || !(routing + profile + responder).isEmpty();
  }

  /** Whether the team in this drill has the alert with this name. */
  public boolean hasAlert(String name) {
    return !missingAlerts.contains(name)
        && (warnings.isEmpty() || warnings.contains(name) || pages.contains(name));
  }

  /** The paragraphs of a cause's debrief, followed by those of the general one. */
  List<String> debriefOf(String cause) {
    Stream<String> own =
        causes.stream().filter(each -> each.name().equals(cause)).map(Cause::debrief);
    return Stream.concat(own, Stream.of(debrief))
        .flatMap(String::lines)
        .map(String::strip)
        .filter(paragraph -> !paragraph.isEmpty())
        .toList();
  }
}
