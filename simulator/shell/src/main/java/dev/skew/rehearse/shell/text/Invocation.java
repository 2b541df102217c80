package dev.skew.rehearse.shell.text;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One run of a text tool: its arguments, input, output and budget. */
public final class Invocation {

  /** The body of a tool. */
  @FunctionalInterface
  public interface Body {
    void run(Invocation invocation, Arguments arguments) throws OptionException;
  }

  /** The content of an operand; standard input is named {@code -}. */
  public record Source(String name, String text) {

    public List<String> lines() {
      return Lines.of(text);
    }
  }

  private record Write(String path, String text, boolean appends) {}

  private final ToolSpec.Session session;
  private final Call call;
  private final Budget budget = new Budget();
  private final List<ShellAnswer.Chunk> chunks = new ArrayList<>();
  private final List<Write> writes = new ArrayList<>();
  private long printed;
  private long written;
  private int exitCode;
  private boolean hasReadInput;
  private String readError = "";
  private @Nullable Supplier<Turn> continuation;

  private Invocation(ToolSpec.Session session, Call call) {
    this.session = session;
    this.call = call;
  }

  /** Declares a tool that every host has. */
  public static ToolSpec tool(
      String name, String summary, String usage, Options options, Body body) {
    return ToolSpec.of(
        name,
        summary,
        usage,
        options,
        (session, call, args) -> new Invocation(session, call).run(body, args));
  }

  private Turn run(Body body, Arguments arguments) throws OptionException {
    try {
      body.run(this, arguments);
    } catch (ToolException e) {
      stop(e.exitCode(), String.valueOf(e.getMessage()));
    } catch (StackOverflowError e) {
      // The tools limit nesting themselves, but cannot do so inside their libraries.
      stop(2, "stopped: the program or its input is nested too deeply");
    }
    session.charge(budget.shellSteps());
    ShellAnswer answer = new ShellAnswer(chunks, exitCode);
    return continuation == null ? flush(0, answer) : new Turn.Output(answer, continuation);
  }

  private void stop(int code, String message) {
    chunks.add(new ShellAnswer.Chunk(/* isError= */ true, call.tool() + ": " + message + "\n"));
    exitCode = code;
  }

  /** Writes the files last, because a write to a simulated file can change the simulation. */
  private Turn flush(int index, ShellAnswer answer) {
    if (index == writes.size()) {
      return Turn.done(answer);
    }
    Write write = writes.get(index);
    Turn turn;
    try {
      turn = session.files().write(call, write.path(), write.text(), write.appends());
    } catch (FileException e) {
      turn = Turn.fail(1, call.tool() + ": " + write.path() + ": " + e.getMessage());
    }
    return turn.andThen(
        result -> flush(index + 1, result.exitCode() == 0 ? answer : answer.then(result)));
  }

  public Call call() {
    return call;
  }

  ToolSpec.Session session() {
    return session;
  }

  public Budget budget() {
    return budget;
  }

  /** The time on the clock of the host. */
  public double nowSeconds() {
    return (double) session.hosts().premises().dateNanos(call.host()) / SimTime.SECOND;
  }

  public void setExitCode(int code) {
    exitCode = code;
  }

  public int exitCode() {
    return exitCode;
  }

  /** Keeps the tool running after its body has returned. */
  void continueWith(Supplier<Turn> next) {
    continuation = next;
  }

  public void print(String text) {
    emit(/* isError= */ false, text);
  }

  public void println(String line) {
    emit(/* isError= */ false, line + "\n");
  }

  public void printError(String text) {
    emit(/* isError= */ true, text);
  }

  /** Reports a failure that does not end the tool. */
  public void fail(int code, String message) {
    printError(call.tool() + ": " + message + "\n");
    exitCode = code;
  }

  private void emit(boolean isError, String text) {
    printed += text.length();
    Budget.requireLength(printed);
    budget.spend(4);
    chunks.add(new ShellAnswer.Chunk(isError, text));
  }

  public void write(String path, String text, boolean appends) {
    if (path.equals("/dev/stdout") || path.equals("/dev/stderr")) {
      emit(path.equals("/dev/stderr"), text);
      return;
    }
    written += text.length();
    Budget.requireLength(written);
    if (writes.size() == 200) {
      throw new ToolException(2, "stopped: too many files opened for writing");
    }
    writes.add(new Write(path, text, appends));
  }

  /** The content of a file, or nothing; {@link #readError} then has the reason. */
  public Optional<String> tryRead(String path) {
    if (path.equals("-") || path.equals("/dev/stdin")) {
      if (!call.hasInput()) {
        throw new ToolException(2, "cannot read from the keyboard; name a file or use a pipe");
      }
      String input = hasReadInput ? "" : call.input();
      hasReadInput = true;
      budget.scan(input.length());
      return Optional.of(input);
    }
    budget.spend(1_000);
    String text = null;
    try {
      text = session.files().read(call, path);
      budget.scan(text.length());
    } catch (FileException e) {
      readError = String.valueOf(e.getMessage());
    }
    for (Write write : writes) {
      if (write.path().equals(path)) {
        text = write.appends() && text != null ? text + write.text() : write.text();
      }
    }
    return Optional.ofNullable(text);
  }

  public String readError() {
    return readError;
  }

  /** The content of a file without which the tool cannot continue. */
  public String read(String path) {
    return tryRead(path).orElseThrow(() -> new ToolException(2, path + ": " + readError));
  }

  /** Reads the operands, or standard input if there are none, and reports unreadable ones. */
  public List<Source> sources(List<String> operands, int failureCode) {
    List<Source> sources = new ArrayList<>();
    for (String name : operands.isEmpty() ? List.of("-") : operands) {
      tryRead(name)
          .ifPresentOrElse(
              text -> sources.add(new Source(name, text)),
              () -> fail(failureCode, name + ": " + readError));
    }
    return sources;
  }

  /** The lines of all {@link #sources}. */
  public List<String> lines(List<String> operands) {
    return sources(operands, 1).stream().flatMap(each -> each.lines().stream()).toList();
  }
}
