package dev.skew.rehearse.shell;

import dev.skew.rehearse.shell.Script.Command;
import dev.skew.rehearse.shell.Script.Errors;
import dev.skew.rehearse.shell.Script.Pipeline;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs lines: lists, pipes and variables. What a command does is for others to know.
 *
 * @param variables that lines set and use
 * @param programs runs what no shell does itself
 */
record Interpreter(Map<String, String> variables, Tool programs) {

  private static final int BAD_SYNTAX = 2;

  /** Lines within lines, as {@code sh -c} has them; a variable could hold itself. */
  private static final int DEEPEST = 8;

  /** More than anybody reads; a line could print the same log a hundred times. */
  private static final int MOST_CHARACTERS = 4_000_000;

  private static final Pattern BEFORE_PROGRAM = Pattern.compile("(?s)\\w+=.*|sudo|export");

  /**
   * Runs a line.
   *
   * @param host where, null for the bastion
   * @param depth in how many other lines it stands
   */
  Turn run(String line, @Nullable NodeId host, int depth) {
    if (depth > DEEPEST) {
      return Turn.fail(BAD_SYNTAX, "skew: maximum command nesting depth exceeded");
    }
    try {
      return goOn(new Place(host, depth), ScriptReader.read(line).pipelines(), ShellAnswer.NOTHING);
    } catch (ShellSyntaxException e) {
      return Turn.fail(BAD_SYNTAX, "skew: " + e.getMessage());
    }
  }

  private record Place(@Nullable NodeId host, int depth) {}

  /** Loops as long as it can, so that a long line needs no deep stack. */
  private Turn goOn(Place place, List<Pipeline> pipelines, ShellAnswer before) {
    ShellAnswer soFar = before;
    for (int i = 0; i < pipelines.size(); i++) {
      if (soFar.out().length() + soFar.err().length() > MOST_CHARACTERS) {
        return Turn.fail(1, "skew: output limit exceeded; filter with head or tail");
      }
      if (!pipelines.get(i).join().allows(soFar.exitCode())) {
        continue;
      }
      Turn turn = pipe(place, pipelines.get(i).commands(), ShellAnswer.NOTHING);
      if (!(turn instanceof Turn.Done done)) {
        List<Pipeline> rest = pipelines.subList(i + 1, pipelines.size());
        ShellAnswer printed = soFar;
        return turn.andThen(answer -> goOn(place, rest, printed.then(answer)));
      }
      soFar = soFar.then(done.answer());
    }
    return Turn.done(soFar);
  }

  private Turn pipe(Place place, List<Command> commands, ShellAnswer before) {
    ShellAnswer input = before;
    for (int i = 0; i < commands.size(); i++) {
      Command command = commands.get(i);
      Turn turn = run(command.expand(variables), input.out(), place.host(), place.depth());
      if (!(turn instanceof Turn.Done done)) {
        List<Command> rest = commands.subList(i + 1, commands.size());
        ShellAnswer piped = input;
        return turn.andThen(
            answer -> pipe(place, rest, redirected(command.errors(), piped, answer)));
      }
      input = redirected(command.errors(), input, done.answer());
    }
    return Turn.done(input);
  }

  /** What goes on through a pipe after a command, with all complaints so far. */
  private static ShellAnswer redirected(Errors errors, ShellAnswer before, ShellAnswer answer) {
    return new ShellAnswer(
        errors == Errors.PIPED ? answer.text() : answer.out(),
        before.err() + (errors == Errors.SHOWN ? answer.err() : ""),
        answer.exitCode());
  }

  /** Which program a command runs; none where it only sets variables. */
  static Optional<String> program(List<String> words) {
    return words.stream().filter(word -> !BEFORE_PROGRAM.matcher(word).matches()).findFirst();
  }

  /** Runs a command with its arguments, after the variables that are set before it. */
  Turn run(List<String> words, String input, @Nullable NodeId host, int depth) {
    int at = 0;
    while (at < words.size() && BEFORE_PROGRAM.matcher(words.get(at)).matches()) {
      String word = words.get(at++);
      int equals = word.indexOf('=');
      if (word.length() > ScriptReader.LONGEST) {
        return Turn.fail(1, "skew: variable value is too long");
      }
      if (equals > 0) {
        variables.put(word.substring(0, equals), word.substring(equals + 1));
      }
    }
    return at == words.size()
        ? Turn.done(ShellAnswer.NOTHING)
        : programs.run(
            new Call(words.get(at), words.subList(at + 1, words.size()), input, host, depth));
  }
}
