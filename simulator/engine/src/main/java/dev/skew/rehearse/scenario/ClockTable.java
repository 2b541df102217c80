package dev.skew.rehearse.scenario;

import dev.skew.rehearse.scenario.ClockSettings.Clock;
import dev.skew.rehearse.scenario.ClockSettings.Daemon;
import dev.skew.rehearse.scenario.ClockSettings.Ntp;
import dev.skew.rehearse.scenario.ClockSettings.Server;
import dev.skew.rehearse.scenario.ClockSettings.Walk;
import dev.skew.world.clock.ChronySettings;
import dev.skew.world.clock.ChronySettings.MakeStep;
import dev.skew.world.clock.ChronySettings.MaxChange;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The fields of {@code clocks}. */
final class ClockTable {

  private static final double MAX_DRIFT_PPM = 500_000;

  private static final ObjectShape<Walk> WALK =
      ObjectShape.of("walk", Walk.NONE, "Random walk of the drift rate.")
          .required(
              "interval",
              Scalars.duration(Duration.ofMillis(1), Duration.ofDays(1)),
              Walk::interval,
              "Interval between steps.")
          .required(
              "step",
              Scalars.rate(0, MAX_DRIFT_PPM),
              Walk::stepPpm,
              "Standard deviation of a step.")
          .required(
              "bound",
              Scalars.rate(0, MAX_DRIFT_PPM),
              Walk::boundPpm,
              "Maximum absolute value of the walk.")
          .makeRecord();

  private static final ObjectShape<Server> SERVER =
      ObjectShape.of(
              "ntp-server",
              new Server("", 2, Duration.ZERO),
              "An NTP server. Nodes that list the same name share the server.")
          .required("name", Scalars.text(253), Server::name, "Server name, as shown by ntpq.")
          .field(
              "stratum",
              Scalars.count(1, 15),
              Server::stratum,
              "NTP stratum; 1 is attached to a reference clock.")
          .field(
              "error",
              Scalars.signedDuration(Duration.ofDays(31)),
              Server::error,
              "Server offset from true time; positive is ahead.")
          .makeRecord();

  private static final Shape<Duration> OFFSET =
      Scalars.duration(Duration.ZERO, Duration.ofDays(365));
  private static final int MAX_UPDATES = 1_000_000;
  private static final ObjectShape<MakeStep> MAKE_STEP =
      ObjectShape.of("make-step", ChronySettings.DEFAULT.makeStep(), "The makestep directive.")
          .field("threshold", OFFSET, MakeStep::threshold, "Step if the offset is larger.")
          .field(
              "limit",
              Scalars.count(-1, MAX_UPDATES),
              MakeStep::limit,
              "Clock updates after startup that may step; 0 for none, -1 for all.")
          .makeRecord();
  private static final ObjectShape<MaxChange> MAX_CHANGE =
      ObjectShape.of("max-change", new MaxChange(Duration.ZERO, 1, 0), "The maxchange directive.")
          .required("offset", OFFSET, MaxChange::offset, "Largest accepted offset.")
          .field(
              "start",
              Scalars.count(0, MAX_UPDATES),
              MaxChange::start,
              "Clock updates after startup that are not checked.")
          .field(
              "ignore",
              Scalars.count(-1, MAX_UPDATES),
              MaxChange::ignore,
              "Larger offsets to ignore before exiting; -1 to never exit.")
          .makeRecord();
  private static final ObjectShape<ChronySettings> CHRONY =
      ObjectShape.of("chrony", ChronySettings.DEFAULT, "Directives of chrony.conf.")
          .field("makeStep", MAKE_STEP, ChronySettings::makeStep, "When to step instead of slew.")
          .field(
              "maxSlewRate",
              Scalars.rate(1, 100_000),
              ChronySettings::maxSlewRatePpm,
              "Maximum rate at which an offset is corrected.")
          .field(
              "maxChange",
              Shapes.optional(MAX_CHANGE),
              ChronySettings::maxChange,
              "Reject large offsets (default: accept all).")
          .field(
              "maxUpdateSkew",
              Scalars.rate(0, MAX_DRIFT_PPM),
              ChronySettings::maxUpdateSkewPpm,
              "Ignore frequency estimates with a larger error bound.")
          .field(
              "rtcSync",
              Scalars.BOOLEAN,
              ChronySettings::rtcSync,
              "Mark the kernel clock as synchronized. If false, node_timex_sync_status stays 0.")
          .makeRecord();
  private static final Field<Ntp, Daemon> DAEMON =
      Field.of("daemon", Shapes.choice(Daemon.values()), Ntp::daemon, "The program to run.");
  private static final Field<Ntp, ChronySettings> CHRONY_DIRECTIVES =
      Field.of("chrony", CHRONY, Ntp::chrony, "Directives for daemon: chrony.");

  private static final Shape<Duration> POLL =
      Scalars.duration(Duration.ofSeconds(8), Duration.ofSeconds(131_072));
  private static final Field<Ntp, Duration> MIN_POLL =
      Field.of("minPoll", POLL, Ntp::minPoll, "Minimum poll interval; a power of two in seconds.");
  private static final Field<Ntp, Duration> MAX_POLL =
      Field.of("maxPoll", POLL, Ntp::maxPoll, "Maximum poll interval; a power of two in seconds.");
  private static final Field<Ntp, List<Server>> SERVERS =
      Field.of(
              "servers",
              Shapes.list(SERVER, 1, 32),
              Ntp::servers,
              "Upstream servers. Three or more can outvote one falseticker.")
          .inheriting(values -> List.of()); // a server has its own defaults
  private static final ObjectShape<Ntp> NTP =
      ObjectShape.of("ntp", Ntp.DEFAULT, "NTP daemon: ntpd or chrony, with Debian defaults.")
          .field("enabled", Scalars.BOOLEAN, Ntp::enabled, "Run the NTP daemon.")
          .with(MIN_POLL, MAX_POLL, SERVERS, DAEMON, CHRONY_DIRECTIVES)
          .field(
              "stoppable",
              Scalars.BOOLEAN,
              Ntp::stoppable,
              "Stopping ntpd ends its process. If false (model 1), it only cuts the node off from"
                  + " all servers, and nothing starts an ntpd that has exited.")
          .field(
              "strictSelection",
              Scalars.BOOLEAN,
              Ntp::strictSelection,
              "ntpd prefers the closest server, and a one-time step needs a majority. If false"
                  + " (model 1), ntpd keeps its server if it can, and a step uses the first one.")
          .check(ClockTable::checkDaemon, DAEMON, CHRONY_DIRECTIVES)
          .check(values -> checkPowerOfTwo(values, MIN_POLL), MIN_POLL)
          .check(values -> checkPowerOfTwo(values, MAX_POLL), MAX_POLL)
          .check(ClockTable::checkPolls, MIN_POLL, MAX_POLL)
          .makeRecord();

  private static final ObjectShape<Clock> CLOCK =
      ObjectShape.of("clock", Clock.DEFAULT, "The clock of one node.")
          .field(
              "offset",
              Scalars.signedDuration(Duration.ofDays(365)),
              Clock::offset,
              "Initial offset from true time; positive is ahead.")
          .field(
              "drift",
              Scalars.rate(-MAX_DRIFT_PPM, MAX_DRIFT_PPM),
              Clock::driftPpm,
              "Drift rate; positive runs fast.")
          .field("walk", WALK, Clock::walk, "Random walk of the drift rate (default: none).")
          .field("ntp", NTP, Clock::ntp, "NTP daemon.")
          .makeRecord();

  private static final Field<ClockSettings, Clock> DEFAULT_CLOCK =
      Field.of("default", CLOCK, ClockSettings::standard, "Defaults for all nodes.");
  private static final Field<ClockSettings, Map<String, Clock>> BY_NODE =
      Field.of("byNode", Shapes.byNode(CLOCK), ClockSettings::byNode, "Per-node overrides.")
          .inheriting(values -> Map.of("", values.get(DEFAULT_CLOCK)));
  static final ObjectShape<ClockSettings> CLOCKS =
      ObjectShape.of("clocks", ClockSettings.DEFAULT, "Clock offset, drift and NTP settings.")
          .with(DEFAULT_CLOCK, BY_NODE)
          .makeRecord();

  private ClockTable() {}

  private static void checkDaemon(Values values) {
    if (values.isGiven(CHRONY_DIRECTIVES) && values.get(DAEMON) != Daemon.CHRONY) {
      values.reject(CHRONY_DIRECTIVES, "has no effect on ntpd; add daemon: chrony");
    }
  }

  private static void checkPolls(Values values) {
    if (values.get(MAX_POLL).compareTo(values.get(MIN_POLL)) < 0) {
      values.reject(MAX_POLL, "must not be shorter than minPoll");
    }
  }

  private static void checkPowerOfTwo(Values values, Field<Ntp, Duration> poll) {
    long seconds = values.get(poll).toSeconds();
    if (Long.bitCount(seconds) != 1 || !values.get(poll).equals(Duration.ofSeconds(seconds))) {
      values.reject(
          poll,
          "must be a power of two in seconds, such as 64s or 1024s, got "
              + dev.skew.world.fault.Quantities.duration(values.get(poll)));
    }
  }
}
