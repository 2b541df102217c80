package dev.skew.system.host;

import static dev.skew.rehearse.tune.PlannedFault.once;
import static dev.skew.rehearse.tune.PlannedFault.sustained;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.PlannedSystem.Subject;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NodeSelector.Count;
import dev.skew.world.fault.TimeFault.Drift;
import dev.skew.world.fault.TimeFault.Jump;
import dev.skew.world.fault.TimeSourceFault;
import dev.skew.world.fault.spi.Words;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The shell tools, host commands and tuning plan that concern clocks. */
final class TimeSupport {

  private TimeSupport() {}

  static Map<String, Function<Words, List<Fault>>> hostCommands() {
    Map<String, Function<Words, List<Fault>>> commands = new LinkedHashMap<>();
    commands.put("date", ClockCommands::date);
    commands.put("ntpdate", ClockCommands::ntpdate);
    return commands;
  }

  static List<ToolSpec> tools() {
    return List.of(
        new ToolSpec(
            "ntpq",
            "list a node's NTP peers",
            "ssh NODE ntpq -p\n",
            "",
            shell -> new TimeTools(shell.hosts())::ntpq),
        new ToolSpec(
            "chronyc",
            "show and control a node's time daemon",
            """
            ssh NODE chronyc [-n] [-c] tracking|sources|sourcestats|activity
            ssh NODE chronyc waitsync [TRIES [CORRECTION [SKEW [INTERVAL]]]]
            ssh NODE sudo chronyc makestep
            ssh NODE sudo chronyc add server NAME
            ssh NODE sudo chronyc delete NAME
            """,
            "",
            shell -> new Chronyc(shell.hosts())),
        new ToolSpec(
            "chronyd",
            "measure or step a node's clock once",
            "ssh NODE sudo chronyd -q|-Q ['server NAME iburst']\n",
            "",
            shell -> new OneShotSync(shell.hosts(), true)),
        new ToolSpec(
            "ntpd",
            "step a node's clock once",
            "ssh NODE sudo ntpd -gq [NAME]\n",
            "",
            shell -> new OneShotSync(shell.hosts(), false)),
        new ToolSpec(
            "ntpdate",
            "step a node's clock to NTP time",
            "ssh NODE sudo ntpdate -b pool.ntp.org\nssh NODE ntpdate -q pool.ntp.org\n",
            "",
            shell -> new Ntpdate(shell.hosts())));
  }

  static PlannedSystem plan() {
    return PlannedSystem.of(
        Subject.CLOCKS,
        ScrapeJob.NODE,
        sustained(
            "clock-drift",
            "one clock gains 50ms per minute, more than NTP can slew",
            chaos(Drift.class).with("rate", "+50ms/min").on(new Count(1))),
        once(
            "clock-step",
            "one clock jumps 5m ahead, until NTP corrects it",
            chaos(new Jump(Duration.ofMinutes(5))).on(new Count(1))),
        once(
            "clock-unsynchronized",
            "one clock jumps 30m ahead, which makes ntpd exit",
            chaos(new Jump(Duration.ofMinutes(30))).on(new Count(1))),
        sustained(
            "time-source-wrong",
            "the only NTP server is 30s ahead, and all clocks follow it",
            chaos(TimeSourceFault.class)
                .with("name", "pool.ntp.org")
                .with("state", "wrong")
                .with("error", "+30s")));
  }
}
