package dev.skew.world.fault.grammar;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultScript.Step;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.NodeSelector.Group;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.SelectorText;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.fault.spi.Verb;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Writes {@code chaos} commands, as in {@code chaos(new Pause()).on(LEADER).lasting(time)}. Lines
 * are immutable, and flags appear in the order of the calls. A flag that the command does not
 * declare is rejected at once; values are validated when the line is parsed.
 */
public final class ChaosLine {
  private static final Pattern BARE_WORD = Pattern.compile("(?!--)[^\\p{javaWhitespace}'\"&]+");

  private static final Pattern UNQUOTED_TEXT = Pattern.compile("(?!--|['\"]).+");

  private final Verb<?> verb;
  private final String text;

  private ChaosLine(Verb<?> verb, String text) {
    this.verb = verb;
    this.text = text;
  }

  /** Starts a command with the flags of a fault, in their canonical spelling. */
  public static ChaosLine chaos(Fault fault) {
    Verb<?> verb = FaultTypes.of(fault).verb();
    StringBuilder line = new StringBuilder(verb.call());
    verb.writeFlags(fault, line);
    return new ChaosLine(verb, line.toString());
  }

  /** Starts a command without flags, for default values, user input or another spelling. */
  public static ChaosLine chaos(Class<? extends Fault> type) {
    Verb<?> verb = FaultTypes.of(type).verb();
    return new ChaosLine(verb, verb.call());
  }

  /**
   * The line for the arguments of a {@code chaos} program. The value of a flag gets back the quotes
   * that a shell has removed; any other argument may hold several words.
   */
  public static String ofArguments(List<String> arguments) {
    StringBuilder line = new StringBuilder("chaos");
    String previous = "";
    for (String each : arguments) {
      boolean isValue = previous.matches("--[a-z-]+") && UNQUOTED_TEXT.matcher(each).matches();
      line.append(' ').append(isValue ? quote(each) : each);
      previous = each;
    }
    return line.toString().strip();
  }

  /** The canonical spelling of a script, which parses back to an equal one. */
  static String write(FaultScript script) {
    StringBuilder line = new StringBuilder();
    Duration elapsed = Duration.ZERO;
    for (Step step : script.steps()) {
      line.append(line.isEmpty() ? "" : " && ").append(sleep(step.after().minus(elapsed)));
      line.append(write(step.command()));
      elapsed = step.after();
    }
    return line.toString();
  }

  static String write(FaultCommand command) {
    ChaosLine line = chaos(command.fault());
    if (line.verb.nodes() != Verb.Nodes.NONE) {
      line = line.select(command.nodes(), command.require());
    }
    Duration duration = command.lasting();
    return line.text + (duration == null ? "" : " --duration " + Quantities.duration(duration));
  }

  private ChaosLine select(NodeSelector nodes, FaultCommand.Require require) {
    NodeSelector defaultNodes = verb.who().fallback();
    NodeSelector.Amount defaultAmount = defaultNodes == null ? Group.ALL : defaultNodes.amount();
    boolean isDefault = verb.nodes() != Verb.Nodes.NEEDED && nodes.amount().equals(defaultAmount);
    return (isDefault ? this : on(nodes.amount()))
        .append(nodes.role() == null ? "" : " --role " + nodes.role())
        .append(nodes.region() == null ? "" : " --region " + nodes.region())
        .append(require == FaultCommand.Require.ANY ? "" : " --require " + require.label());
  }

  /** Selects nodes with the command's own flag, such as {@code --nodes} or {@code --to}. */
  public ChaosLine on(String selector) {
    return with(verb.who().name(), selector);
  }

  public ChaosLine on(NodeId node) {
    return on(node.name());
  }

  public ChaosLine on(NodeSelector.Amount nodes) {
    return on(SelectorText.write(nodes));
  }

  public ChaosLine lasting(Duration duration) {
    return with(Verb.DURATION.name(), duration);
  }

  /** Adds a flag, named without its dashes, and quotes the value if necessary. */
  public ChaosLine with(String flag, String value) {
    return append(" --" + declared(flag, /* isSwitch= */ false) + " " + quote(value));
  }

  /** A value as one word of a command. */
  public static String quote(String value) {
    return BARE_WORD.matcher(value).matches() ? value : "'" + value.replace("'", "'\"'\"'") + "'";
  }

  public ChaosLine with(String flag, Duration value) {
    return with(flag, Quantities.duration(value));
  }

  public ChaosLine with(String flag, Keyword value) {
    return with(flag, value.label());
  }

  public ChaosLine with(String flag, long value) {
    return with(flag, Long.toString(value));
  }

  /** Adds a flag unless its value is empty. */
  public ChaosLine withOptional(String flag, String value) {
    ChaosLine line = with(flag, value);
    return value.isEmpty() ? this : line;
  }

  /** Adds a switch if it is set. */
  public ChaosLine with(String flag, boolean isSet) {
    String name = declared(flag, /* isSwitch= */ true);
    return isSet ? append(" --" + name) : this;
  }

  /** Appends another command, to which later calls apply. */
  public ChaosLine then(ChaosLine next) {
    return then(Duration.ZERO, next);
  }

  public ChaosLine then(Duration pause, ChaosLine next) {
    return new ChaosLine(next.verb, text + " && " + sleep(pause) + next.text);
  }

  private static String sleep(Duration pause) {
    return pause.isZero() ? "" : "sleep " + Quantities.duration(pause) + " && ";
  }

  private String declared(String name, boolean isSwitch) {
    if (ChaosParser.flags(verb).stream()
        .noneMatch(flag -> flag.name().equals(name) && flag.isSwitch() == isSwitch)) {
      throw new IllegalArgumentException(
          verb.call() + " has no " + (isSwitch ? "switch --" : "flag --") + name);
    }
    return name;
  }

  private ChaosLine append(String words) {
    return new ChaosLine(verb, text + words);
  }

  /** The text of the line, which is its stored form. */
  @Override
  public String toString() {
    return text;
  }
}
