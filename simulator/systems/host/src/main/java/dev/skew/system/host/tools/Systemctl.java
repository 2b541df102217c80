package dev.skew.system.host.tools;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Columns;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.TimeAct;
import dev.skew.world.fault.TimeFault.NtpState;
import dev.skew.world.fault.UnitAct;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.ServiceUnit;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** {@code systemctl}, for the server, the NTP daemon and the processes of host faults. */
record Systemctl(Node node, Arguments args) {

  /** A twelfth of a year, as systemd counts it. */
  private static final long MONTH_SECONDS = 2_629_800;

  private static final Options OPTIONS =
      Options.gnu("systemctl")
          .flags("--failed", "-a --all", "--no-pager", "--no-legend", "--plain", "-l --full")
          .flags("-q --quiet", "--now", "--value", "--no-block")
          .values(
              "-t --type",
              "--state",
              "-n --lines",
              "-p --property",
              "-s --signal",
              "--kill-whom --kill-who")
          .unsupported("-H --host --user -o --output -f --force");

  /** The maximum number of polls of a job, which covers systemd's stop timeout of 90 s. */
  private static final int JOB_POLLS = 1000;

  static final ToolSpec SPEC =
      Node.tool(
          "systemctl",
          "show and control a node's services",
          "status|is-active|is-failed|is-enabled|show UNIT\nis-system-running\nstart|stop|restart UNIT\nkill [-s SIGNAL] [--kill-whom=main|all] UNIT\nenable|disable|mask|unmask [--now] UNIT\nreset-failed [UNIT]\nlist-units [--failed]\nlist-unit-files\nreboot",
          OPTIONS,
          (node, args) -> new Systemctl(node, args).run());

  static final ToolSpec SERVICE =
      Node.tool(
          "service",
          "the same as systemctl COMMAND UNIT",
          "UNIT status|start|stop|restart",
          Options.gnu("service"),
          (node, args) -> {
            if (args.operands().size() != 2) {
              throw args.error("expected a unit and a command, as in service etcd status");
            }
            return new Systemctl(
                    node, OPTIONS.parse(List.of("--", args.operand(1), args.operand(0))))
                .run();
          });

  private Turn run() throws OptionException {
    String verb = args.operand(0);
    List<String> names = args.operandsFrom(1);
    if (verb.isEmpty() || verb.equals("list-units") || (verb.equals("status") && names.isEmpty())) {
      return list(names);
    }
    if (verb.equals("reboot")) {
      return SystemTools.reboot(node);
    }
    if (verb.equals("daemon-reload")) {
      return Turn.print(""); // no unit file can be edited
    }
    if (verb.equals("is-system-running")) {
      boolean isDegraded = Unit.list(node).stream().anyMatch(Unit::isFailed);
      return word(isDegraded ? "degraded" : "running", isDegraded ? 1 : 0);
    }
    if (verb.equals("list-unit-files")) {
      return unitFiles(names);
    }
    if (verb.matches("enable|disable|mask|unmask")) {
      return forEach(verb, names, unit -> install(verb, unit));
    }
    if (verb.equals("reset-failed")) {
      return names.isEmpty()
          ? Steps.each(Unit.list(node), this::resetFailed)
          : forEach(verb, names, this::resetFailed);
    }
    return verb.equals("kill") ? kill(names) : onUnits(verb, names);
  }

  private Turn kill(List<String> names) throws OptionException {
    String signal = Signals.signal(args);
    String whom = args.value("--kill-whom", "all");
    if (!List.of("all", "main").contains(whom)) {
      throw args.error("--kill-whom=" + whom + " is not supported; use main or all");
    }
    return forEach("kill", names, unit -> kill(unit, signal, whom.equals("main")));
  }

  /** The simulated children of a process stop and end with it, so it alone gets the signal. */
  private Turn kill(Unit unit, String signal, boolean isMainOnly) {
    Task main = unit.main().orElse(null);
    if (main == null) {
      return isMainOnly
          ? Turn.fail(1, "Failed to kill unit " + unit.service() + ": No main process to kill")
          : Turn.print("");
    }
    return Signals.send(node, main, signal);
  }

  private Turn install(String verb, Unit unit) {
    return new UnitInstall(node, unit)
        .change(UnitAct.Install.valueOf(verb.toUpperCase(Locale.ROOT)))
        .andThen(
            linked ->
                linked.exitCode() == 0 && args.has("--now") && !verb.equals("unmask")
                    ? change(verb.equals("enable") ? "start" : "stop", unit)
                        .andThen(changed -> Turn.done(linked.then(changed)))
                    : Turn.done(linked));
  }

  private String fileState(Unit unit) {
    return new UnitInstall(node, unit).state().label();
  }

  private Turn unitFiles(List<String> patterns) {
    Columns table = new Columns("UNIT FILE", "STATE", "PRESET");
    matching(patterns).forEach(unit -> table.add(unit.service(), fileState(unit), "enabled"));
    return Turn.print(table.render(3));
  }

  private Turn resetFailed(Unit unit) {
    if (unit.isFailed() && unit.kind() == Task.Kind.TIME_DAEMON) {
      return Turn.fail(1, "systemctl: resetting " + unit.service() + " is not supported; start it");
    }
    return unit.isFailed() ? node.run(chaos(new UnitAct.ResetFailed())) : Turn.print("");
  }

  private Turn onUnits(String verb, List<String> names) throws OptionException {
    boolean isQuery =
        List.of("status", "is-active", "is-failed", "is-enabled", "show").contains(verb);
    if (!isQuery && !List.of("start", "stop", "restart").contains(verb)) {
      throw args.error(verb + " is not supported; see man systemctl");
    }
    long lines = args.number("-n", 10);
    return forEach(verb, names, unit -> isQuery ? query(verb, unit, lines) : change(verb, unit));
  }

  private Turn forEach(String verb, List<String> names, Function<Unit, Turn> action) {
    if (names.isEmpty()) {
      return Turn.fail(1, "Too few arguments.");
    }
    return Steps.each(
        names,
        name ->
            name.matches(".*[*?].*")
                ? Steps.each(matching(List.of(name)), action)
                : Unit.named(node, name)
                    .map(action)
                    .orElseGet(
                        () -> missing(verb, name.replaceFirst("\\.service$", "") + ".service")));
  }

  /** The units that match one of the globs, or all if there is none. */
  private List<Unit> matching(List<String> globs) {
    return Unit.list(node).stream()
        .filter(
            unit ->
                globs.isEmpty()
                    || globs.stream().anyMatch(glob -> Text.matchesGlob(glob, unit.service())))
        .toList();
  }

  private Turn missing(String verb, String service) {
    if (service.matches("(kubelet|containerd|docker|cron|rsyslog|systemd-\\w+)\\.service")) {
      return Turn.fail(
          1,
          "systemctl: "
              + service
              + " is not supported in Skew; systemctl list-units shows the simulated units");
    }
    return switch (verb) {
      case "is-active", "is-failed" -> word("inactive", verb.equals("is-active") ? 3 : 1);
      case "status", "show" -> Turn.fail(4, "Unit " + service + " could not be found.");
      default ->
          Turn.fail(
              5,
              "Failed to "
                  + verb
                  + " "
                  + service
                  + ": Unit "
                  + service
                  + (verb.equals("stop") ? " not loaded." : " not found."));
    };
  }

  private Turn word(String state, int exitCode) {
    return Turn.done(new ShellAnswer(args.has("-q") ? "" : state + "\n", "", exitCode));
  }

  private Turn query(String verb, Unit unit, long lines) {
    return switch (verb) {
      case "is-active" -> word(unit.active(), unit.isActive() ? 0 : 3);
      case "is-failed" -> word(unit.active(), unit.isFailed() ? 0 : 1);
      case "show" -> show(unit);
      case "is-enabled" -> word(fileState(unit), fileState(unit).equals("enabled") ? 0 : 1);
      default -> Turn.done(new ShellAnswer(status(unit, lines), "", unit.isActive() ? 0 : 3));
    };
  }

  private String status(Unit unit, long lines) {
    String symbol = symbolOf(unit);
    String loaded =
        fileState(unit).equals("masked")
            ? "masked (Reason: Unit %s is masked.)".formatted(unit.service())
            : "loaded (/lib/systemd/system/%s; %s; preset: enabled)"
                .formatted(unit.service(), fileState(unit));
    StringBuilder out =
        new StringBuilder(
            Text.format(
                "%s %s\n     Loaded: %s\n     Active: %s",
                symbol, unit.service(), loaded, unit.active()));
    out.append(unit.isFailed() ? "" : " (" + unit.sub() + ")")
        .append(unit.result().isEmpty() ? "" : " (Result: " + unit.result() + ")");
    Task main = unit.main().orElse(null);
    if (main != null) {
      // The start time of the NTP daemon is not recorded.
      if (main.kind() != Task.Kind.TIME_DAEMON) {
        String age = age(main.ageNanos() / SimTime.SECOND);
        out.append(" since " + main.started(node, "%a %F %T %Z") + "; " + age + " ago");
      }
      out.append("\n   Main PID: " + main.pid() + " (" + main.name() + ")");
      out.append("\n     Memory: " + Columns.humanSize(unit.residentBytes(node)));
      out.append(controlGroup(unit));
    }
    List<JournalEntry> entries =
        JournalEntry.list(node.hosts(), node.id()).stream()
            .filter(entry -> entry.unit().equals(unit.name()))
            .toList();
    String journal =
        Text.lines(
            entries.stream().skip(Math.max(0, entries.size() - lines)).map(JournalEntry::line));
    return out + "\n" + (journal.isEmpty() ? "" : "\n" + journal);
  }

  private static String symbolOf(Unit unit) {
    if (unit.isFailed()) {
      return "×";
    }
    return unit.active().equals("inactive") ? "○" : "●";
  }

  /** The processes of a unit, if it has several. */
  private String controlGroup(Unit unit) {
    List<Task> tasks = unit.tasks(node);
    StringBuilder out = new StringBuilder("\n     CGroup: /system.slice/" + unit.service());
    for (int i = 0; i < tasks.size(); i++) {
      out.append(i < tasks.size() - 1 ? "\n             ├─" : "\n             └─");
      out.append(tasks.get(i).pid() + " " + tasks.get(i).command());
    }
    return tasks.size() > 1 ? out.toString() : "";
  }

  private static String age(long seconds) {
    long months = seconds / MONTH_SECONDS;
    if (months > 0) {
      long days = seconds % MONTH_SECONDS / 86_400;
      return months
          + (months == 1 ? " month " : " months ")
          + days
          + (days == 1 ? " day" : " days");
    }
    if (seconds >= 3600) {
      return seconds / 3600 + "h " + seconds / 60 % 60 + "min";
    }
    return (seconds >= 60 ? seconds / 60 + "min " : "") + seconds % 60 + "s";
  }

  private Turn show(Unit unit) {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("MainPID", unit.main().map(Task::pid).orElse(0));
    all.put("Result", unit.result().isEmpty() ? "success" : unit.result());
    all.put("NRestarts", unit.restarts());
    if (unit.kind() == Task.Kind.SERVER) {
      all.put("LimitNOFILE", node.os().spec().maxServerFiles());
    }
    all.put("Id", unit.service());
    all.put("ActiveState", unit.active());
    all.put("SubState", unit.sub());
    all.put("LoadState", fileState(unit).equals("masked") ? "masked" : "loaded");
    all.put("UnitFileState", fileState(unit));
    all.put(
        "MemoryCurrent",
        unit.main().map(task -> Long.toString(unit.residentBytes(node))).orElse("[not set]"));
    unit.main()
        .filter(task -> task.kind() != Task.Kind.TIME_DAEMON)
        .map(task -> task.started(node, "%a %F %T %Z"))
        .ifPresent(
            date -> {
              all.put("ExecMainStartTimestamp", date);
              all.put("ActiveEnterTimestamp", date);
            });
    List<String> wanted = args.has("-p") ? Text.list(args, "-p") : List.of();
    if (!all.keySet().containsAll(wanted)) {
      return Turn.fail(
          1, "systemctl: only these properties are supported: " + String.join(", ", all.keySet()));
    }
    return Turn.print(properties(all, wanted, args));
  }

  /** The output of systemd's {@code show}: the wanted properties, or all if none is named. */
  static String properties(Map<String, Object> all, List<String> wanted, Arguments args) {
    return Text.lines(
        all.keySet().stream()
            .filter(key -> wanted.isEmpty() || wanted.contains(key))
            .map(key -> (args.has("--value") ? "" : key + "=") + all.get(key)));
  }

  private Turn list(List<String> patterns) throws OptionException {
    if (!args.value("-t", "service").equals("service")) {
      throw args.error("only units of type service are simulated");
    }
    String state = args.has("--failed") ? "failed" : args.value("--state", "");
    List<Unit> units =
        matching(patterns).stream()
            .filter(
                unit ->
                    state.isEmpty()
                        ? args.has("-a") || !unit.active().equals("inactive")
                        : state.equals(unit.active()) || state.equals(unit.sub()))
            .toList();
    String rows =
        Text.lines(
            units.stream()
                .map(
                    unit ->
                        Text.format(
                            "%s%-24s loaded %-10s %-12s %s",
                            markOf(unit), unit.service(), unit.active(), unit.sub(), unit.name())));
    return Turn.print(
        args.has("--no-legend")
            ? rows
            : Text.format(
                "%s%-24s LOAD   %-10s %-12s DESCRIPTION\n%s\n%d loaded units listed.",
                args.has("--plain") ? "" : "  ", "UNIT", "ACTIVE", "SUB", rows, units.size()));
  }

  private String markOf(Unit unit) {
    if (args.has("--plain")) {
      return "";
    }
    return unit.isFailed() ? "● " : "  ";
  }

  private Turn change(String verb, Unit unit) {
    if (!verb.equals("stop") && fileState(unit).equals("masked")) {
      return Turn.fail(1, "Failed to %s %s: Unit %2$s is masked.".formatted(verb, unit.service()));
    }
    if (verb.equals("stop") && unit.kind() == Task.Kind.SYSTEM) {
      return Signals.refuseToEnd(node, unit.name());
    }
    return switch (unit.kind()) {
      case SERVER -> changeServer(verb);
      case TIME_DAEMON -> changeTimeDaemon(verb, unit);
      case NEIGHBOR -> changeNeighbor(verb, unit);
      case SYSTEM, HELPER ->
          Turn.fail(1, "systemctl: " + verb + " is not supported for " + unit.service());
    };
  }

  private Turn changeServer(String verb) {
    NodeHandle server = node.os().server();
    if (verb.equals("start") && !server.isDown()) {
      return Turn.print("");
    }
    int incarnation = server.life();
    boolean wasUp = server.isUp();
    BooleanSupplier isPending =
        () ->
            (wasUp && server.life() == incarnation)
                || (!server.isUp() && server.unit().state() == ServiceUnit.State.ACTIVE)
                || (server.isRestarting() && !server.unit().isBackingOff());
    boolean waits = node.hasCauses() && !args.has("--no-block");
    Fault action =
        switch (verb) {
          case "start" -> new UnitAct.Start();
          case "stop" -> new UnitAct.Stop();
          default -> new UnitAct.Restart();
        };
    return node.run(chaos(action))
        .andThen(
            answer ->
                answer.exitCode() == 0 && waits
                    ? await(verb, isPending, JOB_POLLS)
                    : Turn.done(answer));
  }

  private Turn await(String verb, BooleanSupplier isPending, int polls) {
    if (polls > 0 && isPending.getAsBoolean()) {
      return new Turn.Sleep(Duration.ofMillis(100), () -> await(verb, isPending, polls - 1));
    }
    String unit = node.os().unit();
    return verb.equals("stop") || !node.os().server().isDown()
        ? Turn.print("")
        : Turn.fail(
            1,
            Text.format(
                "Job for %s.service failed because the control process exited with error code.\nSee \"systemctl status %s.service\" and \"journalctl -xeu %s.service\" for details.",
                unit, unit, unit));
  }

  /** ntpd steps the clock when it restarts; whether chronyd does depends on its configuration. */
  private Turn changeTimeDaemon(String verb, Unit unit) {
    ChaosLine start = HostTools.ntp(NtpState.ON);
    if (verb.equals("stop")) {
      return node.run(HostTools.ntp(NtpState.OFF));
    }
    if (verb.equals("restart") && unit.name().equals("ntp")) {
      return node.run(start, HostTools.ntp(NtpState.SYNC));
    }
    return verb.equals("restart") && unit.isActive()
        ? node.run(start, chaos(new TimeAct.Restart()))
        : node.run(start);
  }

  private Turn changeNeighbor(String verb, Unit unit) {
    if (verb.equals(unit.isActive() ? "start" : "stop")) {
      return Turn.print("");
    }
    Fault action =
        verb.equals("stop")
            ? new HostAction.Stop(unit.name())
            : new HostAction.Restart(unit.name());
    return unit.isActive()
        ? node.run(chaos(action))
        : Turn.fail(1, "systemctl: starting " + unit.service() + " again is not supported");
  }
}
