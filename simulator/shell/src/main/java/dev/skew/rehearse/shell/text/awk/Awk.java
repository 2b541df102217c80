package dev.skew.rehearse.shell.text.awk;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Toolbox;
import dev.skew.rehearse.shell.text.Escapes;
import dev.skew.rehearse.shell.text.Invocation;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** {@code awk}. */
public final class Awk implements Toolbox {

  private static final Options OPTIONS =
      Options.gnu("awk")
          .exitCode(2)
          .values("-F --field-separator", "-v --assign", "-f --file")
          .unsupported("-W -i -e -E --csv --posix")
          .stopAtOperand();

  private static final String USAGE =
      """
      awk [-F SEPARATOR] [-v NAME=VALUE]... 'PROGRAM' [FILE...]
      awk -F', ' '$5 == "true" {print $1}'
      awk '{count[$3]++} END {for (key in count) print key, count[key]}'
      """;

  @Override
  public List<ToolSpec> tools() {
    return List.of(Invocation.tool("awk", "process fields and records", USAGE, OPTIONS, Awk::run));
  }

  private static void run(Invocation io, Arguments args) throws OptionException {
    if (!args.has("-f") && args.operands().isEmpty()) {
      throw args.error("usage: awk [-F SEPARATOR] [-v NAME=VALUE] 'PROGRAM' [FILE...]");
    }
    Program program =
        ProgramParser.parse(
            args.has("-f")
                ? args.values("-f").stream().map(io::read).collect(Collectors.joining("\n"))
                : args.operand(0));
    State state = new State(io, program);
    preset(state, args);
    try {
      boolean shouldContinue = execute(() -> program.begin().forEach(each -> each.execute(state)));
      if (shouldContinue && !(program.rules().isEmpty() && program.end().isEmpty())) {
        readInput(program.rules(), state);
      }
      execute(() -> program.end().forEach(each -> each.execute(state)));
    } finally {
      state.closeAll();
    }
  }

  private static void preset(State state, Arguments args) throws OptionException {
    Map<String, Object> argv = state.array("ARGV");
    argv.put("0", "awk");
    for (String operand : args.operandsFrom(args.has("-f") ? 0 : 1)) {
      argv.put(Integer.toString(argv.size()), new Values.Input(operand));
    }
    state.set("ARGC", (double) argv.size());
    new TreeMap<>(state.invocation().call().environment().variables())
        .forEach((name, value) -> state.array("ENVIRON").put(name, new Values.Input(value)));
    args.value("-F").ifPresent(separator -> state.set("FS", Escapes.expand(separator)));
    for (String assignment : args.values("-v")) {
      if (!state.input().assign(assignment)) {
        throw args.error("improper assignment: -v " + assignment);
      }
    }
  }

  private static void readInput(List<Program.Rule> rules, State state) {
    BitSet openRanges = new BitSet();
    boolean shouldContinue = true;
    while (shouldContinue && state.input().readInto(ExpressionParser.RECORD)) {
      shouldContinue = execute(() -> applyRules(rules, openRanges, state));
    }
  }

  private static void applyRules(List<Program.Rule> rules, BitSet openRanges, State state) {
    for (int i = 0; i < rules.size(); i++) {
      Program.Rule rule = rules.get(i);
      state.budget().spend(1);
      if (openRanges.get(i) || state.isTrue(rule.pattern())) {
        openRanges.set(i, rule.until() != null && !state.isTrue(rule.until()));
        rule.action().execute(state);
      }
    }
  }

  /** Returns false after {@code exit}. */
  private static boolean execute(Runnable actions) {
    try {
      actions.run();
      return true;
    } catch (Statement.Jump jump) {
      return !jump.isExit;
    }
  }
}
