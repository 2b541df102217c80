package dev.skew.rehearse.shell.interpreter;

import static java.util.stream.Collectors.joining;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.Origin;
import dev.skew.rehearse.shell.Tool;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.syntax.Assignment;
import dev.skew.rehearse.shell.syntax.Command;
import dev.skew.rehearse.shell.syntax.Escapes;
import dev.skew.rehearse.shell.syntax.Word;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds and runs the commands of one session: aliases, functions, builtins, tools and scripts. */
final class Commands {

  static final int NOT_FOUND = 127;
  private static final int NOT_EXECUTABLE = 126;

  /** A tool costs as much as this many builtins. */
  private static final int TOOL_STEPS = 25;

  private static final Pattern PROGRAM_DIRECTORY =
      Pattern.compile("^(?:/usr(?:/local)?)?/s?bin/(?=[^/]+$)");
  private static final Set<String> TAKE_HELP_AS_TEXT =
      Set.of("echo", "test", "[", ":", "true", "false");

  /** Builtins of bash that this shell lacks. */
  private static final Set<String> UNSUPPORTED =
      Set.of(
          "bg bind caller compgen complete dirs disown enable fc fg getopts hash jobs popd pushd shopt suspend times ulimit umask wait"
              .split(" "));

  private static final Set<String> EDITORS = Set.of("vi", "vim", "nano", "emacs");

  /** The tools that use a pod's network, and filters for their output. */
  private static final Pattern IN_POD =
      Pattern.compile(
          "curl|wget|nc|dig|nslookup|host|getent|grep|head|tail|sort|uniq|wc|cut|tr|awk|sed|jq|seq");

  /** A tool of this session. */
  record Installed(ToolSpec spec, Tool tool) {}

  final Map<String, Installed> tools = new LinkedHashMap<>();
  final History history = new History();

  /** The interactive shells, the current one first. */
  final Deque<ShellState> logins = new ArrayDeque<>();

  Function<Call, Duration> beforeTool = call -> Duration.ZERO;

  private final Hosts hosts;
  long startNanos;
  int randomState = 1;

  Commands(Hosts hosts) {
    this.hosts = hosts;
    this.startNanos = hosts.premises().nowNanos();
  }

  /** {@code $RANDOM}: the same sequence in every session. */
  int random() {
    randomState = randomState * 1_103_515_245 + 12_345;
    return (randomState >>> 16) & 0x7fff;
  }

  /** {@code $SECONDS}. */
  long seconds() {
    return (hosts.premises().nowNanos() - startNanos) / SimTime.SECOND;
  }

  boolean isInstalled(String name, @Nullable NodeId host) {
    Installed installed = tools.get(name);
    return installed != null
        && (host == null
            || installed.spec().role().isEmpty()
            || installed.spec().role().equals(hosts.machine(host).role()));
  }

  /** The commands that a shell can run. */
  NavigableSet<String> names(ShellState state) {
    NavigableSet<String> names = new TreeSet<>(Builtin.all().keySet());
    tools.keySet().stream().filter(name -> isInstalled(name, state.host)).forEach(names::add);
    names.addAll(state.functions.keySet());
    names.addAll(state.aliases.keySet());
    return names;
  }

  static Task<Integer> run(Context context, Command.Simple command) {
    context.job().spend(1);
    ShellState state = context.state();
    String first = command.words().isEmpty() ? "" : command.words().get(0).source();
    if (state.aliases.containsKey(first) && !state.expanding.contains(first)) {
      return alias(context, first, command);
    }
    state.substitutionStatus = 0;
    return new Expander(context)
        .fields(command.words())
        .then(
            words ->
                words.isEmpty()
                    ? assign(context, command)
                    : Redirections.around(
                        context, command.redirects(), inner -> execute(inner, command, words)))
        .peek(
            status ->
                context.variables().put("PIPESTATUS", Variable.UNSET.with("0", status.toString())));
  }

  private static Task<Integer> alias(Context context, String name, Command.Simple command) {
    ShellState state = context.state();
    String text =
        Stream.of(
                command.assignments().stream().map(Assignment::source),
                Stream.of(state.aliases.getOrDefault(name, "")),
                command.words().stream().skip(1).map(Word::source))
            .flatMap(each -> each)
            .collect(joining(" "));
    state.expanding.add(name);
    return Task.always(
        () ->
            Redirections.around(
                context.deeper(), command.redirects(), inner -> inner.evaluate(text)),
        () -> state.expanding.remove(name));
  }

  private static Task<Integer> assign(Context context, Command.Simple command) {
    return Task.each(command.assignments(), each -> Assignments.perform(context, each, false))
        .then(
            assigned ->
                Redirections.around(
                    context,
                    command.redirects(),
                    inner -> Task.of(context.state().substitutionStatus)));
  }

  private static Task<Integer> execute(
      Context context, Command.Simple command, List<String> words) {
    context.variables().enter(/* isFunction= */ false);
    return Task.always(
        () ->
            Task.each(command.assignments(), each -> Assignments.perform(context, each, true))
                .then(
                    assigned ->
                        context.state().options.contains("xtrace")
                            ? trace(
                                context, words.stream().map(Escapes::quote).collect(joining(" ")))
                            : Task.OK)
                .then(traced -> functionOrProgram(context, words))
                .then(
                    status ->
                        Task.each(command.arrays(), each -> declareArray(context, each))
                            .yielding(status)),
        context.variables()::leave);
  }

  /** Assigns the array of {@code readonly a=(...)}, which the builtin has declared by now. */
  private static Task<Integer> declareArray(Context context, Assignment array) {
    Variables variables = context.variables();
    Variable declared = variables.get(array.name());
    variables.put(
        array.name(), declared.marked('r', declared.is('r') && !declared.elements().isEmpty()));
    return Task.always(
        () -> Assignments.perform(context, array, /* isTemporary= */ false),
        () ->
            variables.put(array.name(), variables.get(array.name()).marked('r', declared.is('r'))));
  }

  /** Prints a line for {@code set -x}. */
  static Task<Integer> trace(Context context, String line) {
    return context.state().options.contains("xtrace")
        ? context.printError(0, "+ " + line)
        : Task.OK;
  }

  private static Task<Integer> functionOrProgram(Context context, List<String> words) {
    Command.Definition function = context.state().functions.get(words.get(0));
    if (function == null) {
      return program(context, words);
    }
    Context inner = context.deeper();
    context.variables().enter(/* isFunction= */ true);
    return Task.always(
        () ->
            FlowBuiltins.routine(
                inner,
                words.subList(1, words.size()),
                () -> Interpreter.run(inner, function.body())),
        context.variables()::leave);
  }

  /** Runs a builtin, tool or script file, and reports its failure. */
  static Task<Integer> program(Context context, List<String> words) {
    return Task.attempt(
        () -> context.job().commands.start(context, words.get(0), words.subList(1, words.size())),
        jump -> context.printError(jump.only(Jump.Kind.FAILURE).number, jump.errorText));
  }

  /** Runs a program as a child process, which cannot change this shell. */
  static Task<Integer> spawn(Context context, ShellState child, List<String> words) {
    context.job().spend(1);
    return context.deeper().with(child).tested(false).process(inner -> program(inner, words));
  }

  private Task<Integer> start(Context context, String typed, List<String> words) {
    String name = PROGRAM_DIRECTORY.matcher(typed).replaceFirst("");
    Builtin builtin = Builtin.all().get(name);
    if (!context.variables().exported().getOrDefault(Origin.VARIABLE, "").isEmpty()
        && (builtin == null ? !IN_POD.matcher(name).matches() : name.matches("ssh|scp|su(do)?"))) {
      throw Jump.failure(
          NOT_FOUND, "sh: " + name + ": not supported in a script in a container; see man kubectl");
    }
    if (builtin != null) {
      return words.equals(List.of("--help")) && !TAKE_HELP_AS_TEXT.contains(name)
          ? context.print(Manual.of(name))
          : builtin.body().run(context, words);
    }
    Installed installed = tools.get(name);
    if (installed != null && isInstalled(name, context.state().host)) {
      context.job().spend(TOOL_STEPS);
      Call call = context.call(name, words);
      return paced(context, call, () -> context.drive(installed.tool().run(call)));
    }
    if (name.contains("/")) {
      return script(context, name, words);
    }
    return context
        .files()
        .hazards()
        .refuseProgram(context.call(name, words))
        .map(context::drive)
        .orElseThrow(() -> Jump.failure(NOT_FOUND, missing(context.state(), name)));
  }

  /** Runs a tool after the pause that {@link #beforeTool} returns. */
  static Task<Integer> paced(Context context, Call call, Supplier<Task<Integer>> tool) {
    Job job = context.job();
    boolean isFree = job.paced > 0 || (call.hasInput() && Pipelines.FILTERS.contains(call.tool()));
    Duration pause = isFree ? Duration.ZERO : job.commands.beforeTool.apply(call);
    long before = job.elapsedNanos();
    long deadline = job.deadlineNanos;
    job.deadlineNanos = Long.MAX_VALUE; // Typing does not count against a timeout.
    return (pause.isZero() ? Task.OK : job.sleep(pause))
        .then(
            paused -> {
              job.deadlineNanos =
                  deadline == Long.MAX_VALUE ? deadline : deadline + job.elapsedNanos() - before;
              job.paced++;
              return Task.always(tool, () -> job.paced--);
            });
  }

  private static Task<Integer> script(Context context, String path, List<String> words) {
    try {
      String text = context.files().read(context.call(), path);
      if (!context.files().isExecutable(context.call(), path)) {
        throw Jump.failure(NOT_EXECUTABLE, "bash: " + path + ": Permission denied");
      }
      String first = text.lines().findFirst().orElse("");
      Matcher shell = Pattern.compile("#!.*\\b(?:ba|da)?sh\\b(.*)").matcher(first);
      if (first.startsWith("#!") && !shell.matches()) {
        throw Jump.failure(NOT_EXECUTABLE, "skew: " + path + ": only shell scripts are supported");
      }
      List<String> command = new ArrayList<>(List.of("bash"));
      if (shell.matches() && !shell.group(1).isBlank()) {
        command.add(shell.group(1).strip());
      }
      command.add(path);
      command.addAll(words);
      return program(context, command);
    } catch (FileException e) {
      boolean exists = context.files().find(context.call(), path).isPresent();
      throw Jump.failure(
          exists ? NOT_EXECUTABLE : NOT_FOUND, "bash: " + path + ": " + e.getMessage());
    }
  }

  private String missing(ShellState state, String name) {
    if (UNSUPPORTED.contains(name)) {
      return "skew: the builtin " + name + " is not supported";
    }
    if (tools.containsKey(name)) {
      return name + ": command not found on " + state.hostName();
    }
    if (EDITORS.contains(name)) {
      return name + ": editors are not supported in Skew; use cat, sed -i or a here-document";
    }
    Optional<String> known = MissingPrograms.error(name);
    if (known.isPresent()) {
      return known.get();
    }
    if (name.matches("up|[a-z]+_\\w+_\\w+")) {
      return name + ": command not found; for a query in a pipeline, use promql 'EXPRESSION'";
    }
    return name + ": command not found" + hintFor(name, state);
  }

  private String hintFor(String name, ShellState state) {
    if (name.startsWith("--")) {
      return "; to continue the previous line, end it with \\";
    }
    return name.length() < 3 || name.length() > 100 ? "" : Suggestions.hint(name, names(state));
  }
}
