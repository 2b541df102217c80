package dev.skew.rehearse.shell.interpreter;

import static java.util.stream.Collectors.joining;

import dev.skew.rehearse.shell.Input;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.syntax.Command;
import dev.skew.rehearse.shell.syntax.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the stages of a pipeline one after the other, each in a subshell. Three rules make up for
 * the missing concurrency: {@code head} closes its pipe, line filters see the output so far
 * whenever the first stage waits, and filters still run after an interrupt.
 */
final class Pipelines {

  /** Tools that only transform their input. */
  static final Set<String> FILTERS =
      Set.of(
          "grep egrep fgrep cut tr sed awk jq cat tee head tail sort uniq wc column less more"
              .split(" "));

  private static final Pattern HEAD = Pattern.compile("head(?: (?:-n ?|-|--lines[= ])(\\d{1,9}))?");

  /** Filters whose output for a part of the input is a prefix of that for the whole. */
  private static final Pattern LINE_FILTER =
      Pattern.compile("(?s)cut .*|[ef]?grep (?!(.* )?(-\\w*[cqlL]|--(count|files))).*");

  private final Context context;
  private final List<Command> stages;
  private final List<Integer> statuses = new ArrayList<>();
  private int previewedInput;
  private int previewedOutput;

  private Pipelines(Context context, List<Command> stages) {
    this.context = context;
    this.stages = stages;
  }

  static Task<Integer> run(Context context, List<Command> stages) {
    Pipelines pipeline = new Pipelines(context, stages);
    return pipeline.from(0, context.streams().in()).map(last -> pipeline.status());
  }

  private int status() {
    context.variables().setArray("PIPESTATUS", statuses.stream().map(String::valueOf).toList());
    return context.state().options.contains("pipefail")
        ? statuses.stream().reduce(0, (earlier, later) -> later == 0 ? earlier : later)
        : statuses.get(statuses.size() - 1);
  }

  private Task<Integer> from(int index, Input input) {
    if (index == stages.size() - 1) {
      return stage(
          previewedOutput == 0 ? context : context.writing(this::writeUnseen), index, input);
    }
    Sink.Buffer pipe = new Sink.Buffer(linesRead(stages.get(index + 1)));
    Supplier<Task<Integer>> rest = () -> from(index + 1, Input.of(pipe.text()));
    return Task.attempt(
            () ->
                index == 0 && allAfter(0, text -> LINE_FILTER.matcher(text).matches())
                    ? previewed(pipe, input)
                    : stage(context.writing(pipe), index, input),
            jump -> {
              if (jump.number != Jump.INTERRUPTED && jump.kind != Jump.Kind.TIMEOUT) {
                throw jump;
              }
              boolean isHarmless =
                  allAfter(index, text -> FILTERS.contains(text.split(" ", -1)[0]));
              return (isHarmless ? rest.get() : Task.OK).map(flushed -> jump.only().number);
            })
        .then(status -> rest.get());
  }

  private Task<Integer> stage(Context inner, int index, Input input) {
    return inner
        .reading(input)
        .subshell(subshell -> Interpreter.run(subshell, stages.get(index)))
        .peek(statuses::add);
  }

  private Task<Integer> previewed(Sink.Buffer pipe, Input input) {
    context.job().flushes.push(() -> preview(pipe));
    return Task.always(() -> stage(context.writing(pipe), 0, input), context.job().flushes::pop);
  }

  private Task<Integer> preview(Sink.Buffer pipe) {
    if (pipe.length() == previewedInput) {
      return Task.OK;
    }
    previewedInput = pipe.length();
    String lines = pipe.text().substring(0, pipe.text().lastIndexOf('\n') + 1);
    Sink.Buffer result = new Sink.Buffer();
    Context quiet =
        context.with(context.streams().with(1, result).with(2, Sink.NULL)).reading(Input.of(lines));
    return quiet
        .subshell(subshell -> run(subshell, stages.subList(1, stages.size())))
        .then(
            status -> {
              String unseen = result.text().substring(Math.min(previewedOutput, result.length()));
              previewedOutput += unseen.length();
              return context.print(unseen);
            });
  }

  private Task<Integer> writeUnseen(String text) {
    int seen = Math.min(previewedOutput, text.length());
    previewedOutput -= seen;
    return context.print(text.substring(seen));
  }

  private boolean allAfter(int index, Predicate<String> test) {
    return stages.stream().skip(index + 1L).map(this::toolCommandLine).allMatch(test);
  }

  private long linesRead(Command reader) {
    Matcher head = HEAD.matcher(toolCommandLine(reader));
    if (!head.matches()) {
      return Long.MAX_VALUE;
    }
    return head.group(1) == null ? 10 : Long.parseLong(head.group(1));
  }

  /** The text of a stage that only runs a tool; empty for any other. */
  private String toolCommandLine(Command stage) {
    if (!(stage instanceof Command.Simple simple) || !simple.redirects().isEmpty()) {
      return "";
    }
    String text = simple.words().stream().map(Word::source).collect(joining(" "));
    String name = text.split(" ", -1)[0];
    boolean isRedefined =
        context.state().functions.containsKey(name) || context.state().aliases.containsKey(name);
    return isRedefined || text.contains("$(") || text.contains("`") || text.contains("<(")
        ? ""
        : text;
  }
}
