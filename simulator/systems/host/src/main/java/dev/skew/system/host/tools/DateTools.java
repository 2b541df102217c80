package dev.skew.system.host.tools;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.DateOptions;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.clock.Timex;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.TimeFault;
import dev.skew.world.fault.TimeFault.NtpState;
import dev.skew.world.node.TimeDaemon;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code date} and {@code timedatectl}, and the declarations of the tools for time daemons. */
final class DateTools {

  static final List<ToolSpec> ALL =
      List.of(
          ToolSpec.of(
              "date",
              "show or set a node's clock",
              "ssh NODE date [-d '5 minutes ago'] [-Iseconds] [+FORMAT]\nssh NODE sudo date -s '+30 seconds'\n",
              DateOptions.ALL,
              (session, call, args) -> date(session.hosts(), call, args)),
          Node.tool(
              "timedatectl",
              "show whether a node's clock is synchronized",
              "[status]\nshow [-p NTPSynchronized] [--value]\nset-ntp true|false",
              Options.gnu("timedatectl").flags("--no-pager", "--value").values("-p --property"),
              DateTools::timedatectl),
          timeTool(
              "ntpq",
              "list a node's NTP peers",
              "ssh NODE ntpq -p\n",
              Ntpq.OPTIONS,
              (node, args) -> new Ntpq(node).run(args)),
          timeTool(
              "ntpstat",
              "show whether a node's time daemon is synchronized",
              "ssh NODE ntpstat\n",
              Options.gnu("ntpstat").unsupported("-m -4 -6"),
              (node, args) -> new Ntpstat(node).run()),
          timeTool(
              "chronyc",
              "show and control a node's time daemon",
              """
            ssh NODE chronyc [-n] [-c] tracking|sources|sourcestats|activity
            ssh NODE chronyc waitsync [TRIES [CORRECTION [SKEW [INTERVAL]]]]
            ssh NODE sudo chronyc makestep
            ssh NODE sudo chronyc add server NAME iburst
            ssh NODE sudo chronyc delete NAME
            """,
              Chronyc.OPTIONS,
              (node, args) -> new Chronyc(node).run(args)),
          timeTool(
              "chronyd",
              "measure or step a node's clock once",
              "ssh NODE sudo chronyd -q|-Q ['server NAME iburst']\n",
              OneShotSync.CHRONYD,
              (node, args) -> new OneShotSync(node, /* isChrony= */ true).run(args)),
          timeTool(
              "ntpd",
              "step a node's clock once",
              "ssh NODE sudo ntpd -gq [NAME]\n",
              OneShotSync.NTPD,
              (node, args) -> new OneShotSync(node, /* isChrony= */ false).run(args)),
          timeTool(
              "ntpdate",
              "step a node's clock to NTP time",
              "ssh NODE sudo ntpdate -b pool.ntp.org\nssh NODE ntpdate -q pool.ntp.org\n",
              Ntpdate.OPTIONS,
              (node, args) -> new Ntpdate(node).run(args)));

  private DateTools() {}

  /** Unlike {@link Node#tool}, it refuses the bastion before it parses options. */
  private static ToolSpec timeTool(
      String name, String about, String usage, Options options, Node.Command command) {
    return new ToolSpec(
        name,
        about,
        usage,
        ToolSpec.EVERYWHERE,
        session ->
            call -> {
              NodeId host = call.host();
              return host == null
                  ? HostTools.notOnBastion(call)
                  : options.run(
                      call, args -> command.run(new Node(session.hosts(), host, call), args));
            });
  }

  private static Turn date(Hosts hosts, Call call, Arguments args) throws OptionException {
    long now = hosts.premises().dateNanos(call.host());
    // ssh joins its arguments, so an unquoted "+30 seconds" arrives as two words.
    List<String> rest = args.operands().stream().filter(each -> !each.startsWith("+")).toList();
    if (!rest.isEmpty() && !args.has("-s")) {
      throw args.error("extra operand '" + rest.get(0) + "'; a format begins with +");
    }
    String text =
        (args.value("-s", args.value("-d", "now")) + " " + String.join(" ", rest)).strip();
    ZoneId zone = zone(call, args);
    long date =
        Dates.parse(text, now, zone)
            .orElseThrow(
                () ->
                    args.error(
                        "invalid or unsupported date '"
                            + text
                            + "'; use forms such as '2026-11-01 09:00:00', '@1793523600' or '5 minutes ago'"));
    String out;
    try {
      out = Dates.format(date, format(args), zone) + "\n";
    } catch (IllegalArgumentException e) {
      throw args.error(String.valueOf(e.getMessage()));
    }
    if (!args.has("-s") || date == now) {
      return Turn.print(out);
    }
    NodeId host = call.host();
    return host == null
        ? HostTools.notOnBastion(call)
        : new Node(hosts, host, call)
            .hostCommand(
                chaos(TimeFault.Jump.class)
                    .with("by", Quantities.signedDuration(Duration.ofNanos(date - now)))
                    .toString())
            .andThen(answer -> answer.exitCode() == 0 ? Turn.print(out) : Turn.done(answer));
  }

  private static ZoneId zone(Call call, Arguments args) throws OptionException {
    String name = call.variable("TZ", "").replaceFirst("^:", "");
    if (args.has("-u") || name.matches("|UTC0?")) {
      return ZoneOffset.UTC;
    }
    if (!ZoneId.getAvailableZoneIds().contains(name)) {
      throw args.error("TZ=" + name + " is not supported; use a name such as Europe/Berlin");
    }
    return ZoneId.of(name);
  }

  private static String format(Arguments args) throws OptionException {
    if (args.has("-I") || args.has("--rfc-3339")) {
      String precision = args.value("-I", args.value("--rfc-3339", ""));
      String day = args.has("-I") ? "%FT" : "%F ";
      if ("date".startsWith(precision)) {
        return "%F";
      }
      if ("seconds".startsWith(precision)) {
        return day + "%T%:z";
      }
      if ("minutes".startsWith(precision)) {
        return day + "%R%:z";
      }
      if ("ns".startsWith(precision)) {
        return day + (args.has("-I") ? "%T,%N%:z" : "%T.%N%:z");
      }
      throw args.error(
          "unsupported precision '" + precision + "'; use date, minutes, seconds or ns");
    }
    return args.operands().stream()
        .filter(each -> each.startsWith("+"))
        .findFirst()
        .map(each -> each.substring(1))
        .orElse(args.has("-R") ? "%a, %d %b %Y %T %z" : "%a %b %e %T %Z %Y");
  }

  private static Turn timedatectl(Node node, Arguments args) throws OptionException {
    TimeDaemon daemon = node.timeDaemon();
    boolean isActive = daemon != null && daemon.isRunning();
    // systemd ignores the kernel's status flag and checks only its error bound.
    String isSynchronized =
        daemon != null && daemon.timex().maxErrorNanos() < Timex.MAX_ERROR_NANOS ? "yes" : "no";
    String now = Dates.format(node.dateNanos(), "%a %F %T %Z");
    return switch (args.operand(0)) {
      case "", "status" ->
          Turn.print(
              Text.format(
                  """
                       Local time: %s
                   Universal time: %s
                         RTC time: n/a
                        Time zone: Etc/UTC (UTC, +0000)
        System clock synchronized: %s
                      NTP service: %s
                  RTC in local TZ: no
        """,
                  now, now, isSynchronized, serviceState(daemon, isActive)));
      case "show" -> {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("Timezone", "Etc/UTC");
        all.put("LocalRTC", "no");
        all.put("CanNTP", daemon == null ? "no" : "yes");
        all.put("NTP", isActive ? "yes" : "no");
        all.put("NTPSynchronized", isSynchronized);
        all.put("TimeUSec", now);
        yield Turn.print(Systemctl.properties(all, args.values("-p"), args));
      }
      case "set-ntp" -> {
        if (!args.operand(1).matches("true|yes|on|1|false|no|off|0")) {
          throw args.error("set-ntp expects true or false");
        }
        yield daemon == null
            ? Turn.fail(1, "Failed to set ntp: NTP not supported")
            : node.run(
                HostTools.ntp(
                    args.operand(1).matches("true|yes|on|1") ? NtpState.ON : NtpState.OFF));
      }
      default ->
          throw args.error(args.operand(0) + " is not supported; expected status, show or set-ntp");
    };
  }

  private static String serviceState(@Nullable TimeDaemon daemon, boolean isActive) {
    if (daemon == null) {
      return "n/a";
    }
    return isActive ? "active" : "inactive";
  }
}
