package dev.skew.system.host;

import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.exporter.MetricGroup;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.world.clock.NodeSources;
import dev.skew.world.clock.Timex;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.TimeDaemon;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * node_exporter's time, timex and ntp collectors.
 *
 * <p>The timex collector reports kernel state, never the clock's true error. The ntp collector
 * (deprecated, and off by default) queries the machine's first time server even while the NTP
 * daemon is stopped, and has no series without a response. Machines that run chrony also export the
 * series of {@link ChronyExporter}.
 */
final class ClockCollectors implements Exporter {

  private static final MetricGroup STATE = new MetricGroup();
  static final Metric TIME =
      Metric.clock(
          "node_time_seconds",
          "System time in seconds since the epoch. Subtract timestamp() to get the clock skew.");
  static final Metric BOOT_TIME =
      Metric.startTime(
          "node_boot_time_seconds",
          "Node boot time in seconds since the epoch. Shifts when the clock is stepped.");
  static final Metric TIMEX_OFFSET =
      STATE.gauge(
          "node_timex_offset_seconds",
          "Offset the kernel has yet to slew. Capped at 0.5 s regardless of the actual skew.");
  static final Metric TIMEX_MAXERROR =
      STATE.gauge(
          "node_timex_maxerror_seconds", "Maximum clock error in seconds; 16 means unknown.");
  static final Metric TIMEX_ESTERROR =
      STATE.gauge(
          "node_timex_estimated_error_seconds", "Estimated clock error (NTP daemon jitter).");
  static final Metric TIMEX_FREQUENCY =
      STATE.gauge(
          "node_timex_frequency_adjustment_ratio",
          "Local clock frequency adjustment; 1 means none.");
  static final Metric TIMEX_STATUS =
      STATE.gauge("node_timex_status", "Kernel clock status bits; 64 means unsynchronized.");
  static final Metric TIMEX_SYNC =
      STATE.gauge("node_timex_sync_status", "Whether the clock is synchronized by an NTP daemon.");
  static final Metric TIMEX_TICK =
      STATE.gauge("node_timex_tick_seconds", "Seconds between clock ticks.");
  static final Metric TIMEX_TAI =
      STATE.gauge(
          "node_timex_tai_offset_seconds",
          "International Atomic Time (TAI) offset from UTC; 0 if unset.");
  static final Metric NTP_OFFSET =
      STATE.gauge(
          "node_ntp_offset_seconds",
          "NTP server time minus local time. Negative if the local clock is ahead.");
  static final Metric NTP_RTT =
      STATE.gauge("node_ntp_rtt_seconds", "Round-trip time to the NTP server.");
  static final Metric NTP_STRATUM = STATE.gauge("node_ntp_stratum", "Stratum of the NTP server.");
  static final Metric NTP_SANITY =
      STATE.gauge(
          "node_ntp_sanity", "0 if the offset exceeds half the round-trip time by more than 1 ms.");
  static final Metric NTP_LEAP =
      STATE.gauge(
          "node_ntp_leap",
          "Leap indicator of the NTP server; 0 means no leap second is announced.");
  static final Metric NTP_REFERENCE_TIME =
      STATE.add(
          Metric.clock(
              "node_ntp_reference_timestamp_seconds",
              "When the NTP server last set its clock, by that clock."));
  static final Metric NTP_ROOT_DELAY =
      STATE.gauge(
          "node_ntp_root_delay_seconds",
          "Round-trip time from the NTP server to its reference clock.");
  static final Metric NTP_ROOT_DISPERSION =
      STATE.gauge(
          "node_ntp_root_dispersion_seconds", "Error that the NTP server claims for itself.");
  static final Metric TIME_ZONE =
      STATE.gauge("node_time_zone_offset_seconds", "Offset of the system time zone from UTC.");
  static final Metric CLOCKSOURCE_AVAILABLE =
      STATE.gauge(
          "node_time_clocksource_available_info",
          "Clock sources that the kernel can use; always 1.");
  static final Metric CLOCKSOURCE_CURRENT =
      STATE.gauge(
          "node_time_clocksource_current_info", "Clock source that the kernel uses; always 1.");
  static final Metric TIMEX_CONSTANT =
      STATE.gauge(
          "node_timex_loop_time_constant", "Time constant of the kernel's phase-locked loop.");
  static final Metric PPS_FREQUENCY =
      STATE.gauge(
          "node_timex_pps_frequency_hertz", "Frequency from the PPS signal; 0 without one.");
  static final Metric PPS_JITTER =
      STATE.gauge("node_timex_pps_jitter_seconds", "Jitter of the PPS signal; 0 without one.");
  static final Metric PPS_SHIFT =
      STATE.gauge("node_timex_pps_shift_seconds", "PPS calibration interval; 0 without a signal.");
  static final Metric PPS_STABILITY =
      STATE.gauge("node_timex_pps_stability_hertz", "Stability of the PPS signal; 0 without one.");
  static final Metric PPS_JITTER_EVENTS =
      STATE.counter("node_timex_pps_jitter_total", "Times that PPS jitter exceeded its limit.");
  static final Metric PPS_CALIBRATIONS =
      STATE.counter("node_timex_pps_calibration_total", "PPS calibration intervals.");
  static final Metric PPS_ERRORS =
      STATE.counter("node_timex_pps_error_total", "PPS calibration errors.");
  static final Metric PPS_STABILITY_EVENTS =
      STATE.counter(
          "node_timex_pps_stability_exceeded_total",
          "Times that PPS stability exceeded its limit.");
  static final Metric COLLECTOR_SUCCESS =
      STATE.gauge("node_scrape_collector_success", "Whether a collector succeeded.");

  private static final Labels TIME_COLLECTOR = Labels.of("collector", "time");
  private static final Labels TIMEX_COLLECTOR = Labels.of("collector", "timex");
  private static final Labels NTP_COLLECTOR = Labels.of("collector", "ntp");

  private static final Labels UTC = Labels.of("time_zone", "UTC");
  private static final Labels TSC = Labels.of("device", "0", "clocksource", "tsc");

  /** No machine has a pulse-per-second signal. */
  private static final List<Metric> PPS =
      List.of(
          PPS_FREQUENCY,
          PPS_JITTER,
          PPS_SHIFT,
          PPS_STABILITY,
          PPS_JITTER_EVENTS,
          PPS_CALIBRATIONS,
          PPS_ERRORS,
          PPS_STABILITY_EVENTS);

  private static final Timex NO_DAEMON = Timex.unsynchronized(0, Timex.Loop.off(0));

  /** The default of {@code --collector.ntp.local-offset-tolerance}. */
  private static final long OFFSET_TOLERANCE_NANOS = 1_000_000;

  private static final double SECONDS_PER_NANO = 1e-9;

  private final NodeHandle handle;
  private final MachineClock clock;
  private final @Nullable TimeDaemon daemon;
  private final @Nullable ChronyExporter chrony;

  /**
   * Creates the collectors of a machine.
   *
   * @param daemon null if the machine has no time server
   */
  public ClockCollectors(NodeHandle handle, MachineClock clock, @Nullable TimeDaemon daemon) {
    this.handle = handle;
    this.clock = clock;
    this.daemon = daemon;
    this.chrony = daemon != null && daemon.isChrony() ? new ChronyExporter(daemon, clock) : null;
  }

  @Override
  public void collect(MetricSink sink) {
    MetricWriter page = new MetricWriter(sink);
    page.value(TIME, clock.wallSeconds());
    page.count(BOOT_TIME, clock.dateOfSeconds(handle.poweredNanos()));
    if (STATE.isNeededBy(sink)) {
      collectState(page);
    }
    if (chrony != null) {
      chrony.collect(sink);
    }
  }

  private void collectState(MetricWriter page) {
    page.count(TIME_ZONE, UTC, 0);
    page.count(CLOCKSOURCE_AVAILABLE, TSC, 1);
    page.count(CLOCKSOURCE_CURRENT, TSC, 1);
    collectTimex(page, daemon == null ? NO_DAEMON : daemon.timex());
    NodeSources.Answer response =
        daemon == null ? null : daemon.sources().queryFirst(clock.virtualNanos()).orElse(null);
    if (response != null) {
      collectNtp(page, response);
    }
    page.flag(COLLECTOR_SUCCESS, NTP_COLLECTOR, response != null);
    page.flag(COLLECTOR_SUCCESS, TIME_COLLECTOR, true);
    page.flag(COLLECTOR_SUCCESS, TIMEX_COLLECTOR, true);
  }

  private static void collectTimex(MetricWriter page, Timex timex) {
    page.value(TIMEX_OFFSET, timex.offsetNanos() * SECONDS_PER_NANO);
    page.value(TIMEX_MAXERROR, timex.maxErrorNanos() * SECONDS_PER_NANO);
    page.value(TIMEX_ESTERROR, timex.estimatedErrorNanos() * SECONDS_PER_NANO);
    page.value(TIMEX_FREQUENCY, 1 + timex.frequencyPpb() * SECONDS_PER_NANO);
    page.count(TIMEX_STATUS, timex.status());
    page.count(TIMEX_CONSTANT, timex.loop().timeConstant());
    page.value(TIMEX_TICK, timex.loop().tickMicros() / 1e6);
    PPS.forEach(metric -> page.count(metric, 0));
    page.value(TIMEX_TAI, 0);
    page.flag(TIMEX_SYNC, timex.isSynchronized());
  }

  /**
   * The sanity check fails when the timestamps violate causality: the reply seems to arrive before
   * it was sent, or the request does. The servers claim to be exact, so its other checks pass.
   */
  private void collectNtp(MetricWriter page, NodeSources.Answer response) {
    page.value(NTP_OFFSET, response.offsetNanos() * SECONDS_PER_NANO);
    page.value(NTP_RTT, 2 * NodeSources.PATH_NANOS * SECONDS_PER_NANO);
    page.count(NTP_STRATUM, response.server().stratum());
    page.count(NTP_LEAP, 0);
    page.value(NTP_REFERENCE_TIME, clock.wallSeconds() + response.offsetNanos() * SECONDS_PER_NANO);
    page.count(NTP_ROOT_DELAY, 0);
    page.count(NTP_ROOT_DISPERSION, 0);
    page.flag(
        NTP_SANITY,
        Math.abs(response.offsetNanos()) - NodeSources.PATH_NANOS <= OFFSET_TOLERANCE_NANOS);
  }
}
