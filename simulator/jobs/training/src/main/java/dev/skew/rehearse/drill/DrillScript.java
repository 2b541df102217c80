package dev.skew.rehearse.drill;

import dev.skew.rehearse.drill.DrillLog.HintRequest;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A script of timed claims, hint requests and commands for a drill.
 *
 * @param log the claims and hint requests
 * @param typed the shell lines of the responders and the trainer, in time order
 */
public record DrillScript(DrillLog log, List<ShellLine> typed) {

  public static final DrillScript IDLE = new DrillScript(DrillLog.EMPTY, List.of());

  /** The participant who injects faults for the responders to detect. */
  public static final String TRAINER = "trainer";

  private static final Pattern LINE = Pattern.compile("(\\S+)\\s+(?:([\\w.-]+):\\s+)?(\\S.*)");

  /** A claim that needs the shell, such as {@code claim crash $node}, is checked when it runs. */
  private static final Pattern PLAIN_CLAIM = Pattern.compile("claim\\s++(?!--)[^$`;&|]*");

  public static final String DEFAULT_PARTICIPANT = "on-call";

  /** A shell line with its time and author. */
  public record ShellLine(long atNanos, String who, String line) {}

  public DrillScript {
    typed = List.copyOf(typed);
  }

  /**
   * Parses a script of lines such as {@code 2m10s claim partition etcd-3,etcd-4}, {@code 3m hint}
   * or {@code 4m ssh store-1 ntpq -p}. An optional {@code name:} after the time selects the
   * participant, and {@code #} starts a comment line.
   *
   * @param file its name, for messages
   * @throws DrillInputException with all errors and their positions
   */
  public static DrillScript read(String file, String text, Scenario scenario)
      throws DrillInputException {
    ScriptParser parser = new ScriptParser(scenario);
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (!line.isEmpty() && !line.startsWith("#")) {
        String position = file + ":" + (i + 1) + ": ";
        parser.read(line).forEach(problem -> parser.problems.add(position + problem));
      }
    }
    if (!parser.problems.isEmpty()) {
      throw new DrillInputException(parser.problems);
    }
    return parser.script();
  }

  /** Accumulates the parsed lines. */
  private static final class ScriptParser {

    private final Scenario scenario;
    private final ClaimReader claimReader;
    private final List<Claim> claims = new ArrayList<>();
    private final List<HintRequest> hints = new ArrayList<>();
    private final List<ShellLine> typed = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    ScriptParser(Scenario scenario) {
      this.scenario = scenario;
      this.claimReader = new ClaimReader(scenario);
    }

    List<String> read(String line) {
      Matcher parts = LINE.matcher(line);
      if (!parts.matches() || !parts.group(1).matches(Quantities.DURATION_PATTERN)) {
        return List.of("expected a time and a command, such as 2m10s claim partition etcd-3");
      }
      long atNanos = Quantities.duration(parts.group(1)).toNanos();
      Duration limit = Drills.timeLimit(scenario);
      if (atNanos >= limit.toNanos()) {
        return List.of(
            "the time must be before the end of the run (%s), got %s"
                .formatted(Quantities.duration(limit), parts.group(1)));
      }
      String who = parts.group(2) == null ? DEFAULT_PARTICIPANT : parts.group(2);
      return read(who, atNanos, parts.group(3).strip());
    }

    private List<String> read(String who, long atNanos, String command) {
      try {
        if (command.equals("hint")) {
          hints.add(new HintRequest(who, atNanos));
        } else if (PLAIN_CLAIM.matcher(command).matches()) {
          addClaim(new ShellLine(atNanos, who, command));
        } else {
          if (command.startsWith("chaos ")) {
            FaultGrammar.parse(command);
          } else if (Shell.isUnfinished(command)) {
            return List.of("incomplete command; each command must fit on one line, got " + command);
          }
          typed.add(new ShellLine(atNanos, who, command));
        }
        return List.of();
      } catch (DrillInputException e) {
        return e.problems();
      } catch (FaultSyntaxException e) {
        return List.of(String.valueOf(e.getMessage()));
      }
    }

    /** An ambiguous claim goes to the shell, which refuses it as it does at a terminal. */
    private void addClaim(ShellLine line) throws DrillInputException {
      String words = line.line().substring("claim".length());
      Claim claim = claimReader.read(line.who(), line.atNanos(), words);
      if (AmbiguousClaims.question(claim, scenario, /* isByPerson= */ false).isPresent()) {
        typed.add(line);
      } else {
        claims.add(claim);
      }
    }

    DrillScript script() {
      claims.sort(Comparator.comparingLong(Claim::atNanos));
      hints.sort(Comparator.comparingLong(HintRequest::atNanos));
      typed.sort(Comparator.comparingLong(ShellLine::atNanos));
      return new DrillScript(new DrillLog(claims, hints, List.of(), DrillLog.ALL_HINTS), typed);
    }
  }
}
