package dev.skew.world.fault.grammar;

import dev.skew.kernel.text.Listing;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.SelectorText;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.Verb;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The grammar of fault commands: {@code chaos ...} lines, and the host commands of a runbook
 * ({@code tc}, {@code iptables}, {@code date}, {@code ntpdate}). It executes nothing.
 */
public final class FaultGrammar {
  private static final int MAX_DESCRIPTION = 200;
  private static final int MAX_NODES = 5;

  private FaultGrammar() {}

  /**
   * Parses a line: one command, or several joined by {@code &&} and {@code sleep}.
   *
   * @throws FaultSyntaxException with all errors and their fixes
   */
  public static FaultScript parse(String line) throws FaultSyntaxException {
    return parse(line, LineContext.EMPTY);
  }

  /**
   * Parses a line with settings that were specified outside it.
   *
   * @throws FaultSyntaxException with all errors and their fixes
   */
  public static FaultScript parse(String line, LineContext context) throws FaultSyntaxException {
    return new LineParser(line, context).parse();
  }

  /**
   * Settings specified outside a line, which the line must not repeat.
   *
   * @param nodes the target nodes, which a host command cannot specify
   * @param duration the duration of its faults
   */
  public record LineContext(@Nullable NodeSelector nodes, @Nullable Duration duration) {

    public static final LineContext EMPTY = new LineContext(null, null);
  }

  /** Formats a line that {@link #parse} reads back to an equal script. */
  public static String render(FaultScript script) {
    return ChaosLine.write(script);
  }

  /** Formats one command, such as {@code chaos network partition --nodes 40% --duration 1m}. */
  public static String render(FaultCommand command) {
    return ChaosLine.write(command);
  }

  /** A command for people: its {@link Fault#summary}, or else the start of its line. */
  public static String describe(FaultCommand command) {
    String summary = command.fault().summary();
    return summary.isEmpty() ? shortened(render(command)) : summary;
  }

  /** Describes a recorded line for people, by its summary or else its start. */
  public static String describe(String line) {
    try {
      List<FaultCommand> commands =
          parse(line).steps().stream().map(FaultScript.Step::command).toList();
      return commands.stream().allMatch(each -> each.fault().summary().isEmpty())
          ? shortened(line)
          : String.join("; ", commands.stream().map(FaultGrammar::describe).toList());
    } catch (FaultSyntaxException e) {
      return shortened(line);
    }
  }

  /** What a command does, for people who do not know this grammar. It names no nodes. */
  public static String inWords(FaultCommand command) {
    Fault fault = command.fault();
    String summary = fault.summary();
    return (summary.isEmpty() ? shortened(FaultTypes.of(fault).inWords(fault)) : summary)
        + command.duration().map(each -> ", for " + Quantities.duration(each)).orElse("");
  }

  /** What a command does, in words, with the nodes that it selected. */
  public static String inWords(FaultCommand command, List<String> nodes) {
    return located(command, Listing.of(nodes, MAX_NODES));
  }

  /**
   * What a recorded line does, in words, with its selectors; any other text is returned as it is.
   */
  public static String inWords(String line) {
    return inWords(line, command -> located(command, command.nodes().inWords()));
  }

  /** What a recorded line does, in words, with the nodes that it selected. */
  public static String inWords(String line, List<String> nodes) {
    return inWords(line, command -> inWords(command, nodes));
  }

  private static String inWords(String line, Function<FaultCommand, String> words) {
    try {
      return parse(line).steps().stream()
          .map(step -> words.apply(step.command()))
          .collect(Collectors.joining("; "));
    } catch (FaultSyntaxException e) {
      return line;
    }
  }

  /** A command that names no nodes can select all of them, whatever it changes. */
  private static String located(FaultCommand command, String nodes) {
    boolean isLocated = !nodes.isEmpty() && !command.nodes().equals(NodeSelector.ALL);
    return inWords(command) + (isLocated ? " (on " + nodes + ")" : "");
  }

  private static String shortened(String line) {
    return line.length() > MAX_DESCRIPTION ? line.substring(0, MAX_DESCRIPTION) + "..." : line;
  }

  /**
   * Parses the value of {@code --nodes}.
   *
   * @throws IllegalArgumentException with the expected form
   */
  public static NodeSelector selector(String text) {
    return SelectorText.read(text);
  }

  /** The help that a line requests with {@code --help}, if any. */
  public static Optional<String> helpFor(String line) {
    return HelpText.requestedBy(line);
  }

  /**
   * The help text of {@code chaos} (for an empty topic), a group ({@code network}) or a verb
   * ({@code network partition}); for an unknown topic, an error with the nearest match.
   */
  public static String help(String topic) {
    return HelpText.of(topic);
  }

  /** The flags that a command accepts. */
  public static List<Flag<?>> flags(Verb<?> verb) {
    return ChaosParser.flags(verb);
  }

  /** All commands with their flags, as tables in Markdown. */
  public static String reference() {
    return HelpText.reference();
  }
}
