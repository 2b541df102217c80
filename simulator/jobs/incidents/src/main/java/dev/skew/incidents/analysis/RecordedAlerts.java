package dev.skew.incidents.analysis;

import dev.skew.incidents.document.Documents;
import dev.skew.incidents.document.FirstPage;
import dev.skew.incidents.document.Incident;
import dev.skew.incidents.document.IncidentBuilder;
import dev.skew.incidents.document.IncidentDocument;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.rehearse.meter.Units;
import dev.skew.training.review.EntryKind;
import java.util.Comparator;
import java.util.Optional;

/**
 * When the alerts and the impact began according to the record. Delays are seconds after the first
 * fault.
 *
 * @param faultNanos the virtual time of that fault
 */
record RecordedAlerts(Incident incident, long faultNanos) {

  double delayOfRow(int row) {
    return delayOf(
        incident.document().event(row).orElseThrow(() -> IncidentBuilder.noSuchRow(row)));
  }

  /**
   * The delay of the first row after the fault that says that an alert fired, or else of the first
   * such row.
   */
  Optional<Double> delayOf(String alert) {
    Timeline timeline = incident.content().timeline();
    boolean isOfDrill = timeline.isOfDrill();
    return incident.document().events().stream()
        .filter(
            each ->
                !isOfDrill
                    || (!each.detected() && timeline.rows().get(each.row()).is(EntryKind.PAGE)))
        .filter(each -> FirstPage.saysFired(each.message(), alert))
        .map(this::delayOf)
        .min(Comparator.comparing(delay -> delay < 0));
  }

  private double delayOf(IncidentDocument.Event event) {
    return Documents.seconds(
        Documents.nanos(event.offset()) - incident.clock().offsetNanos(faultNanos));
  }

  /** Returns empty unless the record or the draft says that users were affected. */
  Optional<Double> impactDelay() {
    return Optional.ofNullable(incident.document().impact())
        .filter(impact -> !impact.service().isEmpty())
        .map(impact -> impact.start() - Documents.seconds(faultNanos));
  }

  /** How long before the impact a page came, as text; empty unless that is at least a second. */
  Optional<String> timeBeforeImpact(double pageDelay) {
    return impactDelay()
        .map(impact -> impact - pageDelay)
        .filter(seconds -> seconds >= 1)
        .map(Units::wholeSeconds);
  }

  boolean isSeverityAssumed() {
    return incident.document().facts().stream()
        .anyMatch(fact -> fact.open() && fact.topic().equals(Topic.SEVERITY.label()));
  }
}
