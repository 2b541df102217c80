package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.incident.impact.Cause;
import dev.skew.rehearse.incident.impact.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A line of {@code replays.txt}, which describes the syntax. */
record ImpactCommand(Cause cause, Symptom symptom, Needs needs, String template) {

  private static final Duration MAX_IN_PODS = Duration.ofHours(6);

  private static final List<ImpactCommand> ALL =
      BundledText.lines(ImpactCommand.class, "replays.txt").stream()
          .map(ImpactCommand::parse)
          .toList();

  /** What a command does to requests. */
  enum Symptom {
    /** Any share of them fails. */
    ERRORS,
    /** All of them fail. */
    OUTAGE,
    LATENCY
  }

  /** The system that a command needs. */
  enum Needs {
    ANY,
    /** The drafted application, instead of the user's scenario. */
    DRAFTED,
    /** The drafted application, running in pods. */
    PODS
  }

  private static ImpactCommand parse(String line) {
    String[] fields = line.split(":? ", 4);
    return new ImpactCommand(
        Cause.valueOf(fields[0].toUpperCase(Locale.ROOT)),
        Symptom.valueOf(fields[1].toUpperCase(Locale.ROOT)),
        Needs.valueOf(fields[2].toUpperCase(Locale.ROOT)),
        fields[3]);
  }

  /**
   * @param isDrafted whether the draft has its own application, instead of the user's scenario
   * @param isFront whether the ingress routes to the service; no other one can run in pods
   */
  static ImpactCommand of(
      Cause cause, Severity severity, boolean isDrafted, boolean isFront, Duration length) {
    boolean canRunInPods = isDrafted && isFront && length.compareTo(MAX_IN_PODS) <= 0;
    return ALL.stream()
        .filter(each -> each.cause == cause || each.kind() == ReplayKind.SYMPTOM)
        .filter(each -> each.gives(severity))
        .filter(each -> each.canRun(isDrafted, canRunInPods))
        .findFirst()
        .orElseThrow();
  }

  /** Whether a command, in its canonical form, is one that replays a symptom of the service. */
  static boolean replaysSymptom(String command, String service) {
    return ALL.stream()
        .filter(each -> each.kind() == ReplayKind.SYMPTOM)
        .map(each -> each.template.substring(0, each.template.indexOf("{service}")))
        .anyMatch(start -> (command + " ").startsWith(start + service + " "));
  }

  private boolean gives(Severity severity) {
    return switch (symptom) {
      case ERRORS -> severity instanceof Severity.Errors;
      case OUTAGE -> severity instanceof Severity.Errors errors && errors.share() == 1;
      case LATENCY -> !(severity instanceof Severity.Errors);
    };
  }

  private boolean canRun(boolean isDrafted, boolean canRunInPods) {
    return switch (needs) {
      case ANY -> true;
      case DRAFTED -> isDrafted;
      case PODS -> canRunInPods;
    };
  }

  ReplayKind kind() {
    return cause == Cause.UNKNOWN ? ReplayKind.SYMPTOM : ReplayKind.CAUSE;
  }

  /** The fault in a system, still without its size. */
  Mechanism at(String service, String front, String version) {
    String command =
        template
            .replace("{service}", service)
            .replace("{version}", version)
            .replace("{host}", ApplicationText.host(front));
    String component = cause == Cause.DEPENDENCY ? ApplicationText.PROVIDER : service;
    return new Mechanism(cause.label(), "", component, command, Optional.empty(), Duration.ZERO);
  }
}
