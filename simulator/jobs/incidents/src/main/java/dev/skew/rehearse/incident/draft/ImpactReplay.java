package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.RecordedImpact;
import dev.skew.rehearse.incident.draft.RowDecision.Part;
import dev.skew.rehearse.incident.impact.Cause;
import dev.skew.rehearse.incident.impact.Fact;
import dev.skew.rehearse.incident.impact.Impact;
import dev.skew.rehearse.incident.impact.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How a draft replays the stated impact.
 *
 * @param service the simulated service that stands for the affected one; empty if there is none
 * @param entry the fault that causes the impact; empty if rows have one, or if its start is unknown
 * @param assumptions what the entry rests on, besides the facts
 */
record ImpactReplay(
    Impact impact,
    String service,
    Optional<DraftEntry> entry,
    ReplayKind kind,
    List<String> assumptions) {

  static final String ID = "impact";

  /** A fault this long before the first symptom can still be its cause. */
  static final long LEAD_NANOS = Duration.ofHours(1).toNanos();

  private static final Severity OUTAGE = new Severity.Errors(1);
  private static final Pattern VERSION =
      Pattern.compile("\\bv?(\\d{1,3}\\.\\d{1,3}\\.\\d{1,3})\\b");

  /** Drafted services start with v2.1.0. */
  private static final String NEXT_VERSION = "v2.2.0";

  /** The faults of the rows or the metrics are all that is replayed. */
  static ImpactReplay without(Impact impact, String service, boolean hasFault) {
    ReplayKind kind = hasFault ? ReplayKind.CAUSE : ReplayKind.NONE;
    return new ImpactReplay(impact, service, Optional.empty(), kind, List.of());
  }

  /**
   * Applies the symptom to a service. The start must be known. In a drafted application, the
   * ingress routes to {@code front}.
   */
  static ImpactReplay of(Impact impact, String service, String front, @Nullable TeamScenario team) {
    Fact<Long> start = impact.start().orElseThrow();
    Severity severity = impact.severity().map(Fact::value).orElse(OUTAGE);
    Cause cause = impact.cause().map(Fact::value).orElse(Cause.UNKNOWN);
    long lengthNanos = impact.end().map(Fact::value).orElse(start.value()) - start.value();
    ImpactCommand command =
        ImpactCommand.of(
            cause, severity, team == null, service.equals(front), Duration.ofNanos(lengthNanos));
    Duration work =
        team == null ? Duration.ofMillis(ClusterText.SERVICE_WORK_MILLIS) : team.work(service);
    String line =
        command.fill(service, front, severity, work, team == null ? version(impact) : "v99.0.0");
    DraftEntry entry =
        new DraftEntry(
            ID, start.row(), new Part(line, false, false), start.value(), end(impact), "");
    List<String> assumptions = new ArrayList<>();
    if (command.kind() == ReplayKind.SYMPTOM) {
      assumptions.add(
          "This is a symptom replay: %s. Rules on signals of the cause, such as CPU or memory, are not tested."
              .formatted(
                  cause == Cause.UNKNOWN
                      ? "the cause is not simulated"
                      : "the cause (%s) cannot be simulated on this system at this size and length"
                          .formatted(cause.label())));
    } else {
      assumptions.add("The cause (%s) is simulated as `%s`.".formatted(cause.label(), line));
    }
    impact
        .affected()
        .map(Fact::value)
        .filter(name -> !name.equals(service))
        .ifPresent(
            name ->
                assumptions.add(
                    "A drafted service cannot be called %s, so the service %s stands for it."
                        .formatted(name, service)));
    assumptions.add("The impact is assumed to begin at once and to stay constant until it ends.");
    return new ImpactReplay(impact, service, Optional.of(entry), command.kind(), assumptions);
  }

  /** Null if it is unknown. */
  static DraftEntry.@Nullable End end(Impact impact) {
    boolean isAction = impact.ending().map(each -> each.value().isAction()).orElse(true);
    return impact.end().map(each -> new DraftEntry.End(each.value(), isAction)).orElse(null);
  }

  private static String version(Impact impact) {
    return impact.cause().stream()
        .flatMap(cause -> VERSION.matcher(cause.sentence()).results())
        .map(found -> "v" + found.group(1).replaceAll("\\b0+(?=\\d)", ""))
        .filter(version -> !version.equals("v2.1.0"))
        .findFirst()
        .orElse(NEXT_VERSION);
  }

  /** Whether the record says what users saw, or the draft assumes it. */
  boolean concernsUsers() {
    return !service.isEmpty() && (entry.isPresent() || impact.severity().isPresent());
  }

  /** The severity that the run must show; empty if it is not known. */
  Optional<Severity> severity() {
    return impact.severity().filter(any -> concernsUsers()).map(Fact::value);
  }

  /** The latency that the run must show; zero if there is none. */
  Duration latency() {
    return severity().orElse(null) instanceof Severity.Latency stated
        ? stated.typical()
        : Duration.ZERO;
  }

  Optional<RecordedImpact> recorded(LongUnaryOperator toVirtualNanos) {
    Severity severity = severity().orElse(null);
    return impact
        .start()
        .map(
            start ->
                new RecordedImpact(
                    concernsUsers() ? service : "",
                    toVirtualNanos.applyAsLong(start.value()),
                    impact.end().stream()
                        .mapToLong(end -> toVirtualNanos.applyAsLong(end.value()))
                        .findAny(),
                    severity instanceof Severity.Errors errors
                        ? OptionalDouble.of(errors.share())
                        : OptionalDouble.empty(),
                    severity instanceof Severity.Latency latency
                        ? Optional.of(latency.typical())
                        : Optional.empty()));
  }
}
