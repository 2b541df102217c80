package dev.skew.rehearse.shell.interpreter;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.rehearse.runbook.Checklists;
import dev.skew.rehearse.shell.Alertmanager;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Foreground;
import dev.skew.rehearse.shell.Input;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.SavedSession;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.StandardTools;
import dev.skew.rehearse.shell.Tool;
import dev.skew.rehearse.shell.ToolSession;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.syntax.Parser;
import dev.skew.rehearse.shell.syntax.SyntaxException;
import dev.skew.rehearse.simulation.AlertHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One on-call engineer's shell on a bastion host. It reads the run's current state and leaves all
 * changes to the caller, which executes its {@link Turn}s.
 *
 * <p>Confined to the run's thread, as are the continuations of its turns.
 */
public final class Shell {

  /** The most characters in a line or script. */
  public static final int MAX_SCRIPT = Context.MAX_SCRIPT;

  private static final int BAD_SYNTAX = 2;

  private final Checklists checklists;
  private final Set<String> messageTools = new TreeSet<>();
  private final Commands commands;
  private final ToolSession session;
  private final Set<String> added = new TreeSet<>();
  private Job job;
  private Fiber fiber = new Fiber();
  private ShellAnswer answer = ShellAnswer.NOTHING;
  private boolean isBusy;
  private boolean hasExited;

  /** The line before this one, if it was PromQL. */
  private String expression = "";

  /**
   * Starts a session.
   *
   * @param site attached to a started run
   * @param monitoring attached to the same run
   * @param checklists notified of typed lines
   * @param alerts the history that the {@code alerts} command shows, by virtual time
   */
  public Shell(
      SiteRecorder site,
      Monitoring monitoring,
      Checklists checklists,
      LongFunction<AlertHistory> alerts) {
    this.checklists = checklists;
    this.session = new ToolSession(site, monitoring, checklists, alerts, this::nested);
    this.commands = new Commands(session.hosts());
    this.job = new Job(session, commands, null);

    StandardTools.installedIn(session.hosts()).forEach(this::install);
    commands.logins.push(ShellState.login(session, null, ShellState.USER));
  }

  private void install(ToolSpec spec) {
    commands.tools.put(spec.name(), new Commands.Installed(spec, spec.factory().apply(session)));
  }

  /**
   * Adds a command to this session, on all hosts and at the prompt of a program. The shell answers
   * its {@code --help}.
   */
  public void install(String name, String summary, String usage, Tool tool) {
    added.add(name);
    install(new ToolSpec(name, summary, usage, ToolSpec.EVERYWHERE, ignored -> tool).withHelp());
  }

  /** Adds a command that the caller of {@link #type} answers, as a {@link Turn.Request}. */
  public void delegate(String name, String summary, String usage) {
    install(name, summary, usage, call -> new Turn.Request(call, Turn::done));
  }

  /** Declares that the arguments of a command are a message, which completes no runbook step. */
  public void markAsMessage(String name) {
    messageTools.add(name);
  }

  /**
   * Sets a function that sees each call of a tool or of ssh before it runs, and returns how long to
   * wait first. It does not see builtins, filters that read a pipe, or the remote side of ssh.
   */
  public void beforeTool(Function<Call, Duration> pause) {
    commands.beforeTool = pause;
  }

  /** Runs scripts at a human pace: see {@link #beforeTool}. */
  public void pace(Duration pause) {
    beforeTool(call -> pause);
  }

  /**
   * Keeps a line from holding a thread that other runs need. SQL queries become {@link
   * Turn.Offload} turns, and the step limit also ends a line that computes for too long.
   *
   * @param threadCpuNanos the CPU time of the calling thread
   */
  public void shareThread(LongSupplier threadCpuNanos) {
    session.shareThread(threadCpuNanos);
  }

  /** Gives {@code amtool} the Alertmanager of the run. */
  public void connect(Supplier<Alertmanager> alertmanager) {
    session.connect(alertmanager);
  }

  /** The state of the session, without the line that is running. */
  public SavedSession save() {
    SavedSession saved = new SavedSession(Map.of());
    session.saveTo(saved);
    commands.history.saveTo(saved);
    int depth = commands.logins.size();
    for (ShellState login : commands.logins) {
      new SavedLogin(saved, --depth).save(login);
    }
    saved.put("shell", "random", String.valueOf(commands.randomState));
    saved.put("shell", "expression", expression);
    saved.put("shell", "started", String.valueOf(commands.startNanos));
    session.foreground().ifPresent(program -> saved.put("shell", "program", program.name()));
    return saved;
  }

  /** Continues a saved session in this unused shell, and returns what could not be restored. */
  public List<String> restore(SavedSession saved) {
    session.restoreFrom(saved);
    commands.history.restoreFrom(saved);
    List<String> lost = new ArrayList<>();
    ShellState fresh = commands.logins.pop();
    commands.logins.push(new SavedLogin(saved, 0).restore(session.hosts(), lost).orElse(fresh));
    for (int depth = 1; depth < Logins.MAX_LOGINS; depth++) {
      new SavedLogin(saved, depth).restore(session.hosts(), lost).ifPresent(commands.logins::push);
    }
    commands.randomState = Integer.parseInt(saved.value("shell", "random", "1"));
    expression = saved.value("shell", "expression", "");
    commands.startNanos =
        Long.parseLong(saved.value("shell", "started", String.valueOf(commands.startNanos)));
    saved.fields("shell", "program").forEach(name -> lost.add(name + ", which has ended"));
    return lost;
  }

  public String prompt() {
    return session.foreground().map(Foreground::prompt).orElseGet(this::ownPrompt);
  }

  private String ownPrompt() {
    ShellState state = commands.logins.element();
    String home = state.variables.value("HOME", "/");
    boolean isAtHome = !home.isEmpty() && (state.directory + "/").startsWith(home + "/");
    String directory = isAtHome ? "~" + state.directory.substring(home.length()) : state.directory;
    return state.user + "@" + state.hostName() + ":" + directory + (state.uid() == 0 ? "# " : "$ ");
  }

  /** Whether the last line ended the session with {@code exit}. Another line continues it. */
  public boolean hasExited() {
    return hasExited;
  }

  /** The lines typed so far, oldest first. */
  public List<String> history() {
    return commands.history.lines();
  }

  /** The ways to complete the word that ends at the cursor. */
  public Completion complete(String line, int cursor) {
    int end = Math.max(0, Math.min(cursor, line.length()));
    return end > Context.MAX_SCRIPT || session.foreground().isPresent()
        ? new Completion(end, List.of())
        : new Completions(session, commands).of(line.substring(0, end));
  }

  /** Whether a line is waiting for the simulation. */
  public boolean isBusy() {
    return isBusy;
  }

  /** What the current line has printed so far, which is a prefix of its answer. */
  public ShellAnswer output() {
    return isBusy ? job.output() : answer;
  }

  /**
   * Interrupts the waiting line, as Ctrl-C does. Its pending continuation then returns the same
   * answer. An action that was already issued is not undone.
   *
   * @return the output so far with exit code 130, or the last answer if no line is waiting
   */
  public ShellAnswer cancel() {
    if (isBusy) {
      job.cancel();
      fiber.raise(new Jump(Jump.Kind.STOP, Jump.INTERRUPTED));
    }
    return answer;
  }

  /** Whether a line typed at a prompt needs a continuation. A program joins its lines itself. */
  public static boolean isUnfinished(String prompt, String text) {
    return !Foreground.isPrompt(prompt) && isUnfinished(text);
  }

  /**
   * Whether a line needs a continuation: an open quote or loop, a trailing pipe or unterminated
   * SQL.
   */
  public static boolean isUnfinished(String text) {
    if (text.length() > Context.MAX_SCRIPT) {
      return false; // rejected without reading more
    }
    String typed = text.replace("\r\n", "\n").stripTrailing();
    if (QueryDetector.isStatement(typed, Shell::isStandard)) {
      return !typed.endsWith(";") && !typed.endsWith("\\G");
    }
    if (QueryDetector.isExpression(typed, Shell::isStandard)) {
      return QueryDetector.isUnfinished(typed);
    }
    try {
      Parser.parse(typed);
      return false;
    } catch (SyntaxException e) {
      return e.isUnfinished();
    }
  }

  /** Checks a line statically for syntax errors and unknown commands. */
  public static Optional<String> validate(String line) {
    if (QueryDetector.isStatement(line, Shell::isStandard)
        || QueryDetector.isExpression(line, Shell::isStandard)) {
      return Optional.empty();
    }
    try {
      List<String> known =
          Stream.concat(
                  StandardTools.ALL.stream().map(ToolSpec::name), Builtin.all().keySet().stream())
              .toList();
      return Parser.programs(line).stream()
          .filter(name -> !known.contains(name))
          .findFirst()
          .map(name -> "unknown command \"" + name + "\"" + Suggestions.hint(name, known));
    } catch (SyntaxException e) {
      return Optional.of(e.reason());
    }
  }

  private static boolean isStandard(String name) {
    return Manual.find(name).isPresent();
  }

  /** Runs a line or script up to its first {@link Turn}. Cancels a line that is still waiting. */
  public Turn type(String line) {
    cancel();
    isBusy = true;
    hasExited = false;
    job = new Job(session, commands, null);
    fiber = new Fiber();
    Context context =
        new Context(
            job, commands.logins.element(), Streams.of(job, Input.terminal(), true), 0, false);
    return fiber.start(
        Task.attempt(
            () ->
                accept(context, line.replace("\r\n", "\n"))
                    .map(status -> finish(context, status, "")),
            jump -> Task.of(handleJump(context, jump))));
  }

  private Task<Integer> accept(Context context, String typed) {
    if (typed.isBlank() || typed.strip().matches("--[^\\n]*")) {
      return Task.OK;
    }
    if (typed.equals(Foreground.CTRL_C)) {
      throw new Jump(Jump.Kind.STOP, Jump.INTERRUPTED);
    }
    if (typed
        .chars()
        .anyMatch(each -> Character.isISOControl(each) && "\t\r\n".indexOf(each) < 0)) {
      return context.printError(BAD_SYNTAX, "skew: a line must not contain control characters");
    }
    Optional<Foreground> program =
        session
            .foreground()
            .filter(
                each ->
                    typed.strip().endsWith(";")
                        || !added.contains(typed.strip().split("\\s", 2)[0]));
    String line = program.isPresent() ? typed : commands.history.expand(typed);
    if (line.length() > Context.MAX_SCRIPT) {
      return context.printError(
          BAD_SYNTAX,
          "skew: a line is limited to %d characters, got %d"
              .formatted(Context.MAX_SCRIPT, line.length()));
    }
    checklists.onTyped(new MentionedCommands(commands.tools, messageTools).divide(line));
    if (program.isPresent()) {
      return feed(context, program.get(), line);
    }
    commands.history.add(line.strip());
    return context.printError(0, line.equals(typed) ? "" : line).then(shown -> run(context, line));
  }

  private static Task<Integer> feed(Context context, Foreground program, String line) {
    Supplier<Task<Integer>> read = () -> context.drive(program.read(line));
    return program.startsWork(line)
        ? Commands.paced(context, context.call(program.name(), List.of(line)), read)
        : read.get();
  }

  private Task<Integer> run(Context context, String line) {
    Predicate<String> isCommand =
        name -> commands.tools.containsKey(name) || commands.names(context.state()).contains(name);
    String before = expression;
    expression = "";
    if (QueryDetector.isStatement(line, isCommand)) {
      return query(context, "sql", line);
    }
    if (!before.isEmpty() && QueryDetector.isContinuation(line)) {
      expression = before + "\n" + line;
    } else if (QueryDetector.isExpression(line, isCommand)) {
      expression = line;
    }
    return expression.isEmpty() ? context.evaluate(line) : query(context, "promql", expression);
  }

  /** A pasted query goes to the bastion's tool from any host. */
  private Task<Integer> query(Context context, String tool, String text) {
    return Commands.program(
        context.with(commands.logins.getLast()),
        List.of(tool, text.startsWith("-") ? " " + text : text));
  }

  private Turn handleJump(Context context, Jump jump) {
    if (jump.kind == Jump.Kind.EXIT) {
      hasExited = commands.logins.size() == 1;
      if (!hasExited) {
        commands.logins.pop();
      }
    }
    String said = session.foreground().map(Foreground::interrupt).orElse("");
    return finish(context, jump.number, jump.errorText.isEmpty() ? said : jump.errorText);
  }

  private Turn finish(Context context, int status, String errorText) {
    job.cleanups.forEach(Runnable::run);
    context.state().status = status;
    isBusy = false;
    answer = job.takeOutput().then(ShellAnswer.failure(status, errorText));
    return Turn.done(answer);
  }

  /** Runs a command for a tool, as a turn of that tool. */
  private Turn nested(Call call) {
    Job inner = new Job(session, commands, job);
    inner.paced = 1;
    inner.flushes.push(
        () ->
            new Task.Suspend<Integer>(
                resume -> new Turn.Output(inner.takeOutput(), () -> resume.apply(0))));
    Call.Environment environment = call.environment();
    Map<String, String> variables =
        new TreeMap<>(
            ShellState.login(session, call.host(), environment.user()).variables.exported());
    variables.putAll(environment.variables());
    ShellState state =
        new ShellState(call.host(), environment.user(), environment.directory(), variables);
    Context context =
        new Context(
            inner,
            state,
            Streams.of(inner, call.stdin(), environment.isTerminal()),
            call.depth(),
            /* isTested= */ false);
    List<String> words = Stream.concat(Stream.of(call.tool()), call.words().stream()).toList();
    return new Fiber()
        .start(
            Task.always(
                    () -> Commands.spawn(context, state, words),
                    () -> inner.cleanups.forEach(Runnable::run))
                .map(status -> Turn.done(inner.takeOutput().withExitCode(status))));
  }
}
