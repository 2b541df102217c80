package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.impact.Fact;
import dev.skew.rehearse.incident.impact.Impact;
import dev.skew.rehearse.incident.impact.Severity;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.incident.metrics.RecordedSymptom;
import dev.skew.rehearse.incident.sheet.Quantity;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Takes the service, the times and the size of an impact from metrics. They replace what the text
 * says, but not what the user has answered.
 *
 * @param known the impact as read from the text, with the user's answers
 */
record MeasuredImpact(AlignedMetrics metrics, Impact known) {

  /** The place of a fact that the metrics give. */
  static final String PLACE = "metrics";

  private static final MathContext PRECISION = new MathContext(3);

  Impact impact() {
    return symptom()
        .map(this::ofSymptom)
        .or(() -> serverFault().map(this::ofServerFault))
        .orElse(known);
  }

  /** What a replay of a cause does not take from the metrics. */
  List<String> assumptions() {
    List<String> all = new ArrayList<>();
    if (symptom().isEmpty()) {
      String service = known.affected().map(Fact::value).orElse("any service");
      String others =
          services().isEmpty() ? "" : " They show one for " + String.join(", ", services()) + ".";
      all.add(
          "The metrics show no rise of errors or latency for %s, so they do not give the size of the impact.%s"
              .formatted(service, others));
    }
    all.add(
        "The cause replaces the faults in the metrics. The system and its load do not come from them.");
    return all;
  }

  /** The services with a symptom, the likely origin first. */
  private List<String> services() {
    return metrics.analysis().symptoms().stream().map(RecordedSymptom::service).distinct().toList();
  }

  /** Errors come before latency, and a typical latency before that of the slowest requests. */
  private Optional<RecordedSymptom> symptom() {
    Optional<String> service =
        known
            .affected()
            .filter(each -> each.isConfirmed() || services().contains(each.value()))
            .map(Fact::value)
            .or(() -> services().stream().findFirst());
    return metrics.analysis().symptoms().stream()
        .filter(each -> service.equals(Optional.of(each.service())))
        .min(Comparator.comparing(RecordedSymptom::quantity));
  }

  private Impact ofSymptom(RecordedSymptom symptom) {
    Optional<Fact<Severity>> severity =
        confirmed(known.severity()).or(() -> severity(symptom)).or(known::severity);
    Fact<Long> start =
        confirmed(known.start())
            .or(
                () ->
                    known
                        .start()
                        .filter(
                            each ->
                                !symptom.isStartSeen() && each.value() <= offset(symptom.start())))
            .orElseGet(
                () -> fact(offset(symptom.start()), symptom.evidence(), doubtAboutStart(symptom)));
    Optional<Fact<Long>> end =
        confirmed(known.end())
            .or(() -> symptom.end().map(at -> fact(offset(at), symptom.evidence(), "")))
            .or(() -> known.end().filter(each -> each.value() >= offset(metrics.analysis().end())));
    return with(
        confirmed(known.affected()).or(() -> Optional.of(affected(symptom))), severity, start, end);
  }

  private Fact<String> affected(RecordedSymptom symptom) {
    Optional<String> named = known.affected().map(Fact::value);
    String doubt = "";
    if (named.isPresent() && !named.get().equals(symptom.service())) {
      doubt = "The text names %s, for which the metrics show no impact.".formatted(named.get());
    } else if (named.isEmpty() && services().size() > 1) {
      doubt = "The metrics show an impact on several services.";
    }
    return fact(symptom.service(), symptom.evidence(), doubt);
  }

  /** A number of failures gives no share, and a latency does not refute a stated share. */
  private Optional<Fact<Severity>> severity(RecordedSymptom symptom) {
    double size = new BigDecimal(symptom.size(), PRECISION).doubleValue();
    if (symptom.quantity() == Quantity.ERRORS) {
      return Optional.of(fact(new Severity.Errors(size), symptom.evidence(), ""));
    }

    boolean statesErrors =
        known
            .severity()
            .filter(each -> each.value() instanceof Severity.Errors && each.doubt().isEmpty())
            .isPresent();
    Duration latency = Duration.ofMillis(Math.round(1e3 * size));
    if (!symptom.quantity().isLatency() || statesErrors || !Severity.Latency.isValid(latency)) {
      return Optional.empty();
    }
    String doubt =
        symptom.quantity().rank() > Quantity.P50.rank()
            ? "The metrics give only a high percentile; most requests were faster."
            : "";
    return Optional.of(fact(new Severity.Latency(latency), symptom.evidence(), doubt));
  }

  private String doubtAboutStart(RecordedSymptom symptom) {
    if (!symptom.isStartSeen()) {
      return "The impact began before the metrics.";
    }
    boolean isFarFromText =
        known
            .start()
            .filter(
                each ->
                    Math.abs(each.value() - offset(symptom.start())) >= ImpactReplay.LEAD_NANOS / 2)
            .isPresent();
    return isFarFromText ? "The text gives a very different time; check the time zones." : "";
  }

  /** The first one, which dates an impact only if nothing else does. */
  private Optional<Finding> serverFault() {
    Set<String> services = metrics.analysis().cluster().services().keySet();
    return metrics.analysis().findings().stream()
        .filter(each -> !each.kind().isAction() && !services.containsAll(each.nodes()))
        .findFirst();
  }

  private Impact ofServerFault(Finding fault) {
    String doubt =
        "The metrics show the %s, but not when users were affected.".formatted(fault.summary());
    Function<Instant, Fact<Long>> time = at -> fact(offset(at), fault.evidence(), doubt);
    return with(
        known.affected(),
        known.severity(),
        known.start().orElseGet(() -> time.apply(fault.start())),
        known.end().or(() -> Optional.ofNullable(fault.end()).map(time)));
  }

  private Impact with(
      Optional<Fact<String>> affected,
      Optional<Fact<Severity>> severity,
      Fact<Long> start,
      Optional<Fact<Long>> end) {
    // The phases of the text would override a measured size.
    boolean keepsSeverity = severity.equals(known.severity());
    return new Impact(
        affected,
        severity,
        Optional.of(start),
        end.filter(each -> each.value() > start.value()),
        known.ending(),
        known.cause(),
        known.status(),
        keepsSeverity ? known.phases() : confirmed(known.phases()),
        known.chain());
  }

  private long offset(Instant time) {
    return metrics.offset(time.truncatedTo(ChronoUnit.SECONDS));
  }

  private static <T> Optional<Fact<T>> confirmed(Optional<Fact<T>> fact) {
    return fact.filter(Fact::isConfirmed);
  }

  private static <T> Fact<T> fact(T value, String evidence, String doubt) {
    return new Fact<>(value, -1, PLACE, evidence, doubt);
  }
}
