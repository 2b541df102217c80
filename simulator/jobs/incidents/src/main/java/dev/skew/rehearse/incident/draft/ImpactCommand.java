package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.incident.impact.Cause;
import dev.skew.rehearse.incident.impact.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A line of {@code replays.txt}, which describes the syntax. */
record ImpactCommand(String cause, String symptom, String system, String template) {

  private static final Duration MAX_IN_PODS = Duration.ofHours(6);

  private static final List<ImpactCommand> ALL =
      BundledText.lines(ImpactCommand.class, "replays.txt").stream()
          .map(line -> line.split(":? ", 4))
          .map(words -> new ImpactCommand(words[0], words[1], words[2], words[3]))
          .toList();

  /**
   * @param isDrafted whether the draft has its own application, instead of the user's scenario
   * @param isFront whether the ingress routes to the service; no other one can run in pods
   */
  static ImpactCommand of(
      Cause cause, Severity severity, boolean isDrafted, boolean isFront, Duration length) {
    return ALL.stream()
        .filter(each -> each.cause.equals(cause.label()) || each.kind() == ReplayKind.SYMPTOM)
        .filter(each -> each.gives(severity))
        .filter(each -> isDrafted || each.system.equals("any"))
        .filter(
            each -> !each.system.equals("pods") || (isFront && length.compareTo(MAX_IN_PODS) <= 0))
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
    return severity instanceof Severity.Errors errors
        ? symptom.equals("errors") || (symptom.equals("outage") && errors.share() == 1)
        : symptom.equals("latency");
  }

  ReplayKind kind() {
    return cause.equals(Cause.UNKNOWN.label()) ? ReplayKind.SYMPTOM : ReplayKind.CAUSE;
  }

  /** The fault in a system, still without its size. */
  Mechanism at(String service, String front, String version) {
    String command =
        template
            .replace("{service}", service)
            .replace("{version}", version)
            .replace("{host}", ApplicationText.host(front));
    String component = cause.equals(Cause.DEPENDENCY.label()) ? ApplicationText.PROVIDER : service;
    return new Mechanism(cause, "", component, command, Optional.empty(), Duration.ZERO);
  }
}
