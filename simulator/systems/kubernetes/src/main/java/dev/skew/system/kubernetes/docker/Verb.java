package dev.skew.system.kubernetes.docker;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.shell.Options;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The simulated subcommands. */
enum Verb implements Keyword {
  PS,
  LOGS,
  EXEC,
  RESTART,
  START,
  STOP,
  KILL,
  UP;

  static Optional<Verb> named(String word, Front front) {
    return of(front).filter(each -> each.label().equals(word)).findFirst();
  }

  static List<String> labels(Front front) {
    return of(front).map(Verb::label).toList();
  }

  private static Stream<Verb> of(Front front) {
    return Stream.of(values()).filter(each -> each != UP || front == Front.COMPOSE);
  }

  Options options(Front front) {
    Options none = Options.cobra("docker");
    return switch (this) {
      case PS -> psOptions(none.flags("-a --all", "-q --quiet", "--no-trunc"), front);
      case LOGS -> logsOptions(none.flags("-f --follow", "-t --timestamps"), front);
      case EXEC -> execOptions(none.flags("-i --interactive", "-t --tty").stopAtOperand(), front);
      case RESTART -> none.values("-t --timeout --time").flags("--no-deps");
      case START -> none;
      case STOP -> none.values("-t --timeout --time");
      case KILL -> none.values("-s --signal");
      case UP ->
          none.flags("-d --detach", "--wait", "--force-recreate", "--no-recreate", "--no-deps")
              .flags("--remove-orphans", "--no-build", "--build")
              .values("-t --timeout", "--pull", "--scale");
    };
  }

  private static Options psOptions(Options common, Front front) {
    return front == Front.COMPOSE
        ? common.values("--format", "--filter", "--status").flags("--services")
        : common.values("--format", "-f --filter");
  }

  private static Options logsOptions(Options flags, Front front) {
    Options common = flags.values("-n --tail", "--since", "--until");
    return front == Front.COMPOSE
        ? common.values("--index").flags("--no-color", "--no-log-prefix")
        : common;
  }

  private static Options execOptions(Options flags, Front front) {
    Options common = flags.values("-e --env", "-u --user", "-w --workdir");
    return front == Front.COMPOSE ? common.values("--index").flags("-T --no-tty --no-TTY") : common;
  }
}
