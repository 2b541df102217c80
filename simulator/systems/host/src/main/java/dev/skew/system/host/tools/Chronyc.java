package dev.skew.system.host.tools;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.clock.Chronyd;
import dev.skew.world.clock.Tracking;
import dev.skew.world.fault.TimeAct;
import dev.skew.world.fault.TimeFault.NtpState;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.node.TimeDaemon;
import java.time.Duration;
import java.util.List;

/** {@code chronyc}. On a node that runs ntpd, it shows and changes the state of that daemon. */
record Chronyc(Node node) {

  private static final List<String> COMMANDS =
      List.of(
          "tracking",
          "sources",
          "sourcestats",
          "activity",
          "waitsync",
          "makestep",
          "add",
          "delete");

  /** Commands of the real tool that are not simulated. */
  private static final List<String> UNSUPPORTED =
      List.of(
          "authdata burst clients maxpoll minpoll ntpdata offline online refresh reload reselect reset rtcdata selectdata serverstats settime shutdown"
              .split(" "));

  /** {@code -N} and {@code -a} have no effect. */
  static final Options OPTIONS =
      Options.gnu("chronyc").flags("-n", "-N", "-a", "-v", "-c").unsupported("-h -p -m -d -4 -6");

  private static final String OK = "200 OK";
  private static final String NO_DAEMON = "506 Cannot talk to daemon";

  /** The operands of {@code waitsync}. A limit of 0 means none. */
  private record SyncCriteria(
      int tries, double maxCorrection, double maxSkewPpm, Duration interval) {

    static SyncCriteria of(Arguments args, List<String> words) throws OptionException {
      double[] values = {0, 0, 0, 10};
      for (int i = 1; i < words.size(); i++) {
        if (i > values.length || !words.get(i).matches("\\d{1,6}(\\.\\d+)?|\\.\\d+")) {
          throw args.error("expected waitsync [TRIES [CORRECTION [SKEW [INTERVAL]]]]");
        }
        values[i - 1] = Double.parseDouble(words.get(i));
      }
      return new SyncCriteria(
          (int) values[0],
          values[1],
          values[2],
          Duration.ofMillis(Math.max(100, Math.round(values[3] * 1000))));
    }

    boolean isMetBy(Tracking tracking) {
      return tracking.reference() != null
          && (maxCorrection == 0 || Math.abs(tracking.correction()) <= maxCorrection)
          && (maxSkewPpm == 0 || tracking.skewPpm() <= maxSkewPpm);
    }
  }

  Turn run(Arguments args) throws OptionException {
    List<String> words = List.of(String.join(" ", args.operands()).strip().split("\\s+", -1));
    String verb = words.get(0);
    if (verb.isEmpty() || UNSUPPORTED.contains(verb)) {
      return unsupported(verb.isEmpty() ? "interactive use" : verb, COMMANDS);
    }
    if (!COMMANDS.contains(verb)) {
      return Turn.fail(1, "Unrecognized command" + Suggestions.hint(verb, COMMANDS));
    }
    TimeDaemon daemon = node.timeDaemon();
    if (daemon == null || (!daemon.isRunning() && !verb.equals("waitsync"))) {
      return refuse(NO_DAEMON);
    }
    ChronyText text =
        new ChronyText(args.has("-n") || args.has("-c"), args.has("-c"), args.has("-v"));
    return switch (verb) {
      case "tracking" -> tracking(daemon, text.tracking(daemon.tracking(), node.dateNanos()));
      case "sources" -> report(daemon, text.sources(daemon.sourceStatus()));
      case "sourcestats" -> report(daemon, text.sourceStats(daemon.sourceStatus()));
      case "activity" -> report(daemon, activity(daemon, text));
      case "waitsync" -> waitSync(daemon, SyncCriteria.of(args, words), text, 1);
      case "makestep" -> makeStep(words, daemon);
      case "add" -> add(words, daemon);
      default -> delete(words, daemon);
    };
  }

  private static String activity(TimeDaemon daemon, ChronyText text) {
    int bursting = daemon.program() instanceof Chronyd chronyd ? chronyd.burstingSources() : 0;
    return text.activity(daemon.sourceStatus().size() - bursting, bursting);
  }

  /** As in chrony, "System time" is the pending correction, which is 0 without a reference. */
  private static Turn tracking(TimeDaemon daemon, String text) {
    String hint =
        daemon.tracking().reference() == null
            ? "hint: no source is selected, so System time is not the clock's error; see chronyc sources\n"
            : "";
    return report(daemon, text)
        .andThen(answer -> Turn.done(answer.then(new ShellAnswer("", hint, 0))));
  }

  private static Turn waitSync(
      TimeDaemon daemon, SyncCriteria criteria, ChronyText text, int attempt) {
    Tracking tracking = daemon.tracking();
    boolean isMet = daemon.isRunning() && criteria.isMetBy(tracking);
    return new Turn.Output(
        ShellAnswer.of(daemon.isRunning() ? text.attempt(attempt, tracking) : NO_DAEMON),
        () ->
            isMet || attempt == criteria.tries()
                ? Turn.fail(isMet ? 0 : 1, "")
                : new Turn.Sleep(
                    criteria.interval(), () -> waitSync(daemon, criteria, text, attempt + 1)));
  }

  private static Turn report(TimeDaemon daemon, String text) {
    return Ntpq.report("chronyc", daemon.isChrony(), daemon, text);
  }

  private Turn makeStep(List<String> words, TimeDaemon daemon) {
    if (words.size() > 1) {
      return unsupported("makestep with a threshold and limit", List.of("makestep"));
    }
    return runChaos(
        daemon.isChrony() ? chaos(new TimeAct.MakeStep()) : HostTools.ntp(NtpState.SYNC));
  }

  private Turn add(List<String> words, TimeDaemon daemon) {
    boolean isServer =
        words.size() >= 3
            && words.get(1).equals("server")
            && HostTools.isHost(words.get(2))
            && words.stream().skip(3).allMatch("iburst"::equals);
    if (!isServer) {
      return unsupported("this form of add", List.of("add server NAME [iburst]"));
    }
    String name = words.get(2);
    if (daemon.polls(name)) {
      // chronyd accepts a name before it resolves it.
      return name.matches("[\\d.]+") ? refuse("511 Source already present") : Turn.print(OK);
    }
    boolean skipsBurst =
        words.size() == 3 && daemon.isChrony() && node.hosts().premises().hasChronyDetails();
    return runChaos(chaos(new TimeAct.AddSource(name, /* isTemporary= */ true, skipsBurst)));
  }

  private Turn delete(List<String> words, TimeDaemon daemon) {
    if (words.size() != 2 || !HostTools.isHost(words.get(1))) {
      return Turn.fail(1, "Invalid syntax for address");
    }
    return daemon.polls(words.get(1))
        ? runChaos(chaos(new TimeAct.RemoveSource(words.get(1), /* isTemporary= */ true)))
        : refuse("503 No such source");
  }

  /** chronyc prints the status of a request on standard output. */
  private static Turn refuse(String status) {
    return Turn.done(ShellAnswer.of(status).withExitCode(1));
  }

  private Turn runChaos(ChaosLine command) {
    return Acts.of(command.on(node.id()), OK, "chronyc: ");
  }

  private static Turn unsupported(String feature, List<String> supported) {
    return Turn.fail(
        1, "chronyc: " + feature + " is not supported; expected " + String.join(", ", supported));
  }
}
