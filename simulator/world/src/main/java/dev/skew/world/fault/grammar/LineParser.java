package dev.skew.world.fault.grammar;

import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultScript.Step;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.FaultSyntaxException.Mistake;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.grammar.FaultGrammar.LineContext;
import dev.skew.world.fault.spi.Words;
import dev.skew.world.fault.spi.Words.Word;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Parses one line of commands joined by {@code &&}, collecting all errors. */
final class LineParser {

  /** A command can hold a whole manifest. */
  private static final int MAX_LENGTH = 32_768;

  private static final Duration MAX_SLEEP = Duration.ofDays(1);

  private final String line;
  private final LineContext context;
  private final List<Mistake> errors = new ArrayList<>();
  private final List<Step> steps = new ArrayList<>();
  private Duration elapsed = Duration.ZERO;

  LineParser(String line, LineContext context) {
    this.line = line;
    this.context = context;
  }

  FaultScript parse() throws FaultSyntaxException {
    if (line.length() > MAX_LENGTH) {
      errors.add(
          new Mistake(
              0,
              "a line must be at most %d characters, got %d".formatted(MAX_LENGTH, line.length())));
      throw new FaultSyntaxException(errors);
    }
    for (List<Word> command : commands(Words.split(line, errors))) {
      parseCommand(Words.of(command));
    }
    if (errors.isEmpty() && steps.isEmpty()) {
      errors.add(new Mistake(0, "missing command; " + HelpText.EXAMPLE));
    }
    if (!errors.isEmpty()) {
      throw new FaultSyntaxException(errors);
    }
    return new FaultScript(steps);
  }

  private List<List<Word>> commands(List<Word> words) {
    List<List<Word>> commands = new ArrayList<>();
    List<Word> current = new ArrayList<>();
    for (Word word : words) {
      if (word.is("&&")) {
        if (current.isEmpty()) {
          errors.add(new Mistake(word.offset(), "&& requires a command on each side"));
        }
        commands.add(current);
        current = new ArrayList<>();
      } else {
        current.add(word);
      }
    }
    commands.add(current);
    commands.removeIf(List::isEmpty);
    return commands;
  }

  private void parseCommand(Words words) {
    words.skip("sudo");
    if (!words.hasNext()) {
      errors.add(new Mistake(words.offset(), "sudo requires a command"));
      return;
    }
    Word name = words.next();
    if (name.is("sleep")) {
      sleep(words, name);
    } else if (name.is("chaos")) {
      new ChaosParser(words, context, errors).parse(name).ifPresent(this::add);
    } else {
      List<FaultCommand> commands = new HostParser(words, context, errors).parse(name);
      commands.forEach(this::add);
    }
  }

  private void add(FaultCommand command) {
    steps.add(new Step(elapsed, command));
  }

  private void sleep(Words words, Word name) {
    if (!words.hasNext()) {
      errors.add(
          new Mistake(name.offset(), "sleep requires a duration, such as sleep 1 or sleep 500ms"));
      return;
    }
    Word time = words.next();
    String text = time.text();
    // As in coreutils, a bare number is in seconds.
    boolean bare = !text.isEmpty() && Character.isDigit(text.charAt(text.length() - 1));
    try {
      Duration pause = Quantities.duration(bare ? text + "s" : text);
      if (pause.compareTo(MAX_SLEEP) > 0) {
        throw new IllegalArgumentException("must be at most 1d, got " + text);
      }
      elapsed = elapsed.plus(pause);
    } catch (IllegalArgumentException e) {
      errors.add(new Mistake(time.offset(), "sleep " + e.getMessage()));
    }
    if (words.hasNext()) {
      errors.add(new Mistake(words.offset(), "sleep takes exactly one argument"));
    }
  }
}
