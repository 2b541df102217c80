package dev.skew.runs.result;

import dev.skew.kernel.text.JsonNumbers;
import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.pager.Page;
import dev.skew.rehearse.simulation.AlertHistory;
import java.math.BigDecimal;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Writes alerts and pages as JSON. */
public final class AlertJson {

  private AlertJson() {}

  /**
   * Writes the fields {@code alerts}, {@code pages} and {@code pageCount}; times are seconds since
   * the start of the run.
   */
  public static void write(JsonObject json, AlertHistory alerts) {
    json.putObjects(
        "alerts",
        alerts.episodes(),
        (out, each) ->
            out.put("fingerprint", each.labels().fingerprint())
                .put("alertname", each.alertName())
                .put("labels", each.labels().toMap())
                .put("state", each.state().label())
                .putSeconds("activeAt", alerts.nanosAt(each.activeAtMillis()))
                .put("firedAt", time(alerts, each.firedAtMillis()))
                .put("resolvedAt", time(alerts, each.endedAtMillis()))
                .put("value", JsonNumbers.finite(each.value()))
                .put("annotations", each.annotations()));
    json.putObjects(
        "pages",
        IntStream.range(0, alerts.pages().size()).boxed().toList(),
        (out, index) -> notification(out, alerts, index));
    json.put("pageCount", alerts.countedPages().size());
  }

  private static void notification(JsonObject json, AlertHistory alerts, int index) {
    Page sent = alerts.pages().get(index);
    json.putSeconds("at", alerts.nanosAt(sent.atMillis()))
        .put("receiver", sent.receiver())
        .put("status", sent.isFiring() ? "firing" : "resolved")
        .put("alerts", sent.alerts().stream().map(alert -> alert.labels().toString()).toList())
        .put("page", alerts.countsAsPage(index));
  }

  /** Writes the field {@code undelivered}, if an alert reached nobody. */
  static void writeUndelivered(JsonObject json, FinishedRun run) {
    if (run.undelivered().isEmpty()) {
      return;
    }
    json.putObjects(
        "undelivered",
        run.undelivered(),
        (out, each) ->
            out.put("alert", each.episode().alertName())
                .put("fingerprint", each.episode().labels().fingerprint())
                .put("firedAt", time(run.alerts(), each.episode().firedAtMillis()))
                .put("reason", each.problem()));
  }

  /** Seconds since the start of the run, or null if there is no time. */
  private static @Nullable BigDecimal time(AlertHistory alerts, OptionalLong millis) {
    return millis.isPresent() ? JsonNumbers.seconds(alerts.nanosAt(millis.getAsLong())) : null;
  }
}
