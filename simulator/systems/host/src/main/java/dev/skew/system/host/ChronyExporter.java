package dev.skew.system.host;

import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.exporter.MetricGroup;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.world.clock.NtpServer;
import dev.skew.world.clock.SourceStatus;
import dev.skew.world.clock.SourceStatus.State;
import dev.skew.world.clock.Tracking;
import dev.skew.world.node.TimeDaemon;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** chrony_exporter with its tracking, sources and sourcestats collectors. */
final class ChronyExporter implements Exporter {

  private static final MetricGroup STATE = new MetricGroup();
  static final Metric UP = Metric.gauge("chrony_up", "Whether chronyd answers.");
  static final Metric TRACKING_INFO =
      STATE.gauge("chrony_tracking_info", "The source of the last clock update; always 1.");
  static final Metric LAST_OFFSET =
      STATE.gauge(
          "chrony_tracking_last_offset_seconds",
          "Offset at the last clock update. Positive if the clock was ahead.");
  static final Metric REFERENCE_TIME =
      STATE.add(
          Metric.eventTime(
              "chrony_tracking_reference_timestamp_seconds",
              "Time of the last clock update; 0 while not synchronized."));
  static final Metric SYSTEM_TIME =
      STATE.gauge(
          "chrony_tracking_system_time_seconds",
          "Offset that chronyd has yet to slew. Positive if the clock is behind.");
  static final Metric REMOTE_REFERENCE =
      STATE.gauge(
          "chrony_tracking_remote_reference",
          "0 if the reference is the local clock, and otherwise 1, even while not synchronized.");
  static final Metric RMS_OFFSET =
      STATE.gauge("chrony_tracking_rms_offset_seconds", "Long-term average of the offset.");
  static final Metric ROOT_DELAY =
      STATE.gauge("chrony_tracking_root_delay_seconds", "Round-trip time to the reference clock.");
  static final Metric ROOT_DISPERSION =
      STATE.gauge(
          "chrony_tracking_root_dispersion_seconds",
          "Accumulated measurement error, which grows between clock updates.");
  static final Metric FREQUENCY =
      STATE.gauge(
          "chrony_tracking_frequency_ppms",
          "Error of the uncorrected oscillator in ppm. Positive if it is fast.");
  static final Metric RESIDUAL_FREQUENCY =
      STATE.gauge(
          "chrony_tracking_residual_frequency_ppms",
          "Frequency error that the sources indicate and chronyd has not applied, in ppm.");
  static final Metric SKEW =
      STATE.gauge("chrony_tracking_skew_ppms", "Error bound of the frequency in ppm.");
  static final Metric UPDATE_INTERVAL =
      STATE.gauge(
          "chrony_tracking_update_interval_seconds", "Time between the last two clock updates.");
  static final Metric STRATUM =
      STATE.gauge("chrony_tracking_stratum", "Stratum of the node; 0 while not synchronized.");
  static final Metric SAMPLE_AGE =
      STATE.gauge(
          "chrony_sources_last_sample_age_seconds",
          "Age of the last sample; 4294967295 if there is none.");
  static final Metric REACH_RATIO =
      STATE.gauge(
          "chrony_sources_reachability_ratio", "Share of the last eight polls that were answered.");
  static final Metric REACH_SUCCESS =
      STATE.gauge("chrony_sources_reachability_success", "Whether the last poll was answered.");
  static final Metric SAMPLE_OFFSET =
      STATE.gauge(
          "chrony_sources_last_sample_offset_seconds",
          "Offset of the last sample. Positive if the local clock is ahead.");
  static final Metric SAMPLE_ERROR =
      STATE.gauge(
          "chrony_sources_last_sample_error_margin_seconds", "Error bound of the last sample.");
  static final Metric POLL_INTERVAL =
      STATE.gauge("chrony_sources_polling_interval_seconds", "Time between polls of the source.");
  static final Metric SOURCE_STATE =
      STATE.gauge(
          "chrony_sources_state_info",
          "Selection state: sync, candidate, outlier, falseticker, jittery or unreach; always 1.");
  static final Metric SOURCE_STRATUM =
      STATE.gauge("chrony_sources_stratum", "Stratum of the source.");
  static final Metric STATS_SAMPLES =
      STATE.gauge("chrony_sourcestats_samples", "Number of retained samples.");
  static final Metric STATS_RUNS =
      STATE.gauge("chrony_sourcestats_runs", "Number of runs of residuals with the same sign.");
  static final Metric STATS_SPAN =
      STATE.gauge(
          "chrony_sourcestats_span_seconds",
          "Time between the oldest and the newest retained sample.");
  static final Metric STATS_DEVIATION =
      STATE.gauge("chrony_sourcestats_stddev", "Standard deviation of the samples in seconds.");
  static final Metric STATS_FREQUENCY =
      STATE.gauge("chrony_sourcestats_frequency_ppms", "Residual frequency of the source in ppm.");
  static final Metric STATS_SKEW =
      STATE.gauge(
          "chrony_sourcestats_frequency_skew_ppms",
          "Error bound of the residual frequency in ppm.");
  static final Metric STATS_OFFSET =
      STATE.gauge("chrony_sourcestats_offset", "Estimated offset of the source in seconds.");

  private static final long NO_SAMPLE_AGE = 0xFFFFFFFFL;
  private static final Labels NO_REFERENCE = Labels.of("tracking_refid", "00000000");

  /** The label sets of one source. */
  private record SourceLabels(Labels source, Labels tracking, Map<State, Labels> byState) {

    static SourceLabels of(NtpServer server) {
      String address = server.addressText();
      Labels source = Labels.of("source_address", address, "source_name", server.name());
      Map<State, Labels> byState = new EnumMap<>(State.class);
      for (State state : State.values()) {
        byState.put(state, source.with("source_mode", "client").with("source_state", label(state)));
      }
      Labels tracking =
          Labels.of("tracking_address", address, "tracking_name", server.name())
              .with("tracking_refid", server.addressHex());
      return new SourceLabels(source, tracking, byState);
    }

    Labels withState(State state) {
      return byState.getOrDefault(state, source);
    }
  }

  private final TimeDaemon daemon;
  private final MachineClock clock;
  private final Map<NtpServer, SourceLabels> labels = new HashMap<>();

  ChronyExporter(TimeDaemon daemon, MachineClock clock) {
    this.daemon = daemon;
    this.clock = clock;
  }

  @Override
  public void collect(MetricSink sink) {
    MetricWriter page = new MetricWriter(sink);
    page.flag(UP, daemon.isRunning());
    if (daemon.isRunning() && STATE.isNeededBy(sink)) {
      collectTracking(page, daemon.tracking());
      daemon.sourceStatus().forEach(source -> collectSource(page, source));
    }
  }

  /** The series of a source in each of its states. */
  static List<Labels> stateSeries(NtpServer server) {
    return SourceLabels.of(server).byState().values().stream()
        .map(labels -> labels.with(Labels.NAME, SOURCE_STATE.name()))
        .distinct()
        .toList();
  }

  private void collectTracking(MetricWriter page, Tracking tracking) {
    NtpServer reference = tracking.reference();
    page.count(TRACKING_INFO, reference == null ? NO_REFERENCE : labelsOf(reference).tracking(), 1);
    page.value(LAST_OFFSET, tracking.lastOffset());
    page.value(REFERENCE_TIME, tracking.referenceSeconds(clock.wallSeconds()));
    page.value(SYSTEM_TIME, tracking.correction());
    page.flag(REMOTE_REFERENCE, true);
    page.value(RMS_OFFSET, tracking.rmsOffset());
    page.value(ROOT_DELAY, tracking.rootDelay());
    page.value(ROOT_DISPERSION, tracking.rootDispersion());
    page.value(FREQUENCY, tracking.frequencyPpm());
    page.value(RESIDUAL_FREQUENCY, tracking.residualFrequencyPpm());
    page.value(SKEW, tracking.skewPpm());
    page.value(UPDATE_INTERVAL, tracking.updateInterval());
    page.count(STRATUM, tracking.stratum());
  }

  private void collectSource(MetricWriter page, SourceStatus status) {
    SourceLabels all = labelsOf(status.server());
    Labels source = all.source();
    SourceStatus.Sample last = status.last();
    page.count(SAMPLE_AGE, source, last.ageSeconds() < 0 ? NO_SAMPLE_AGE : last.ageSeconds());
    page.value(REACH_RATIO, source, Integer.bitCount(status.reach()) / 8.0);
    page.count(REACH_SUCCESS, source, status.reach() & 1);
    page.value(SAMPLE_OFFSET, source, last.adjustedOffset());
    page.value(SAMPLE_ERROR, source, last.error());
    page.count(POLL_INTERVAL, source, 1L << status.pollExponent());
    page.count(SOURCE_STATE, all.withState(status.state()), 1);
    page.count(SOURCE_STRATUM, source, status.stratum());
    SourceStatus.Statistics line = status.statistics();
    page.count(STATS_SAMPLES, source, line.samples());
    page.count(STATS_RUNS, source, line.runs());
    page.count(STATS_SPAN, source, line.spanSeconds());
    page.value(STATS_DEVIATION, source, line.standardDeviation());
    page.value(STATS_FREQUENCY, source, line.frequencyPpm());
    page.value(STATS_SKEW, source, line.skewPpm());
    page.value(STATS_OFFSET, source, line.offset());
  }

  private SourceLabels labelsOf(NtpServer server) {
    return labels.computeIfAbsent(server, SourceLabels::of);
  }

  private static String label(State state) {
    return switch (state) {
      case SELECTED -> "sync";
      case COMBINED -> "candidate";
      case NOT_COMBINED -> "outlier";
      case FALSETICKER -> "falseticker";
      case JITTERY -> "jittery";
      case UNUSABLE -> "unreach";
    };
  }
}
