package dev.skew.history;

import dev.skew.history.load.HistoryInputs;
import dev.skew.history.load.HistoryRequest;
import dev.skew.runs.job.OptionStyle;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Six days of a printing press, one sample a minute, with two incidents. */
public final class PressHistory {

  /** Monday, 2024-06-03. */
  public static final long START_SECONDS = 1_717_372_800;

  public static final int DAY = 1440;
  public static final List<String> INCIDENTS =
      List.of("2024-06-04T14:00..2024-06-04T14:45", "2024-06-07T14:00..2024-06-07T14:45");

  private final StringBuilder text = new StringBuilder();
  private final int minutes;

  public PressHistory() {
    this(6);
  }

  /** An empty history of another length. */
  public PressHistory(int days) {
    this.minutes = days * DAY;
  }

  /** The metrics of the rules in {@code history-press.yml}. */
  public static PressHistory press() {
    return new PressHistory()
        .with("press_fill_percent", m -> isIncident(m) ? 97 : 40 + 43 * load(m))
        .with(
            "press_roller_newtons", m -> isIncident(m) ? 560 : isIn(m % DAY, 300, 400) ? 430 : 350)
        .with("press_owner{replica=\"a\"}", m -> 1)
        .with("press_owner{replica=\"b\"}", m -> 1)
        .with("press_waiting_sheets", m -> isIncident(m) ? 600 : 40 + m % 11)
        .with("press_drying_sheets", PressHistory::blips)
        .with("press_rejected_sheets", m -> isIncident(m) || isIn(m, 3000, 3045) ? 900 : blips(m))
        .with(
            "press_folding_sheets",
            m -> isIncident(m) && m < 2 * DAY ? 900 : isIn(m - 4 * DAY, 850, 854) ? 130 : blips(m))
        .with("press_cutting_sheets", m -> isIncident(m) ? 900 : blips(m))
        .with("press_step_seconds{step=\"print\"}", m -> isIncident(m) ? 6 : 0.4)
        .with("press_step_seconds{step=\"bind\"}", m -> 0.5)
        .with("press_step_seconds{step=\"archive\"}", m -> m % 480 < 100 ? 30 : 1)
        .with("press_sales_per_minute", m -> (5 + 195 * load(m)) * (isIncident(m) ? 0.1 : 1))
        .with("press_tray_sheets{tray=\"large_format\"}", m -> isIncident(m) ? 900 : 20)
        .with("press_ink_percent", m -> m < 5.5 * DAY ? 70 : Double.NaN)
        .with(
            "ALERTS{alertname=\"PlateWorn\",alertstate=\"firing\",severity=\"critical\"}",
            m -> blips(m) > 100 ? 1 : Double.NaN)
        .with("up{job=\"press\"}", m -> 1);
  }

  /** 0.1 requests a second at night, and 1 in the afternoon. All fail in the incidents. */
  public static PressHistory traffic() {
    IntToDoubleFunction requests = m -> Math.rint(6 + 54 * load(m));
    IntToDoubleFunction failed =
        m -> isIncident(m) ? requests.applyAsDouble(m) : m % 500 == 20 || m % 500 == 24 ? 1 : 0;
    return new PressHistory()
        .counting(
            "http_requests_total{job=\"web\",status=\"200\"}",
            m -> requests.applyAsDouble(m) - failed.applyAsDouble(m))
        .counting("http_requests_total{job=\"web\",status=\"500\"}", failed);
  }

  /** Adds a series, which has no sample in the minutes whose value is NaN. */
  public PressHistory with(String series, IntToDoubleFunction valueAtMinute) {
    for (int minute = 0; minute < minutes; minute++) {
      double value = valueAtMinute.applyAsDouble(minute);
      if (!Double.isNaN(value)) {
        // A Unix time needs more digits than a float has.
        String number = value > 1e8 ? Double.toString(value) : Float.toString((float) value);
        text.append(series + " " + number + " " + (START_SECONDS + 60L * minute) + "\n");
      }
    }
    return this;
  }

  public PressHistory counting(String series, IntToDoubleFunction increase) {
    double[] totals = IntStream.range(0, minutes).mapToDouble(increase).toArray();
    Arrays.parallelPrefix(totals, Double::sum);
    return with(series, minute -> totals[minute]);
  }

  public String openMetrics() {
    return text + "# EOF\n";
  }

  public HistoryRequest request(List<String> incidents) {
    return HistoryInputs.request(
        HistoryInputs.file("history.om", openMetrics()),
        Optional.empty(),
        Optional.empty(),
        incidents.stream()
            .map(each -> new HistoryRequest.KnownIncident("incidents", each))
            .toList(),
        false,
        OptionStyle.FIELDS);
  }

  public static boolean isIncident(int minute) {
    return (minute / DAY == 1 || minute / DAY == 4) && isIn(minute % DAY, 840, 880);
  }

  /** 20, but 130 for four minutes in every six hours. */
  public static double blips(int minute) {
    return isIn(minute % 360, 100, 104) ? 130 : 20;
  }

  /** 0 at 03:00, and 1 at 15:00. */
  public static double load(int minute) {
    return (1 - Math.cos((minute % DAY - 180.0) / DAY * 2 * Math.PI)) / 2;
  }

  public static boolean isIn(int minute, int from, int until) {
    return minute >= from && minute < until;
  }
}
