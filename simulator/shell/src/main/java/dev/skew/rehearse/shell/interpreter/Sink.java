package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.WorkMeter;

/** The destination of a file descriptor. */
@FunctionalInterface
interface Sink {

  Sink NULL = text -> Task.OK;

  Task<Integer> write(String text);

  default boolean isTerminal() {
    return false;
  }

  /** One of the two streams of a job. */
  record Screen(Job job, boolean isError, boolean isTerminal) implements Sink {

    @Override
    public Task<Integer> write(String text) {
      job.print(isError, text);
      return Task.OK;
    }
  }

  /** A pipe, or the output of a substitution. */
  final class Buffer implements Sink {

    private final StringBuilder text = new StringBuilder();
    private long linesWanted;

    Buffer() {
      this(Long.MAX_VALUE);
    }

    /** A pipe whose reader closes it after some lines. */
    Buffer(long linesWanted) {
      this.linesWanted = linesWanted;
    }

    @Override
    public Task<Integer> write(String more) {
      if (linesWanted <= 0) {
        throw new Jump(Jump.Kind.ABORT, Jump.BROKEN_PIPE);
      }
      if (text.length() + more.length() > WorkMeter.MAX_CHARACTERS) {
        throw Jump.tooMuchOutput();
      }
      text.append(more);
      linesWanted -= more.chars().filter(c -> c == '\n').count();
      return Task.OK;
    }

    int length() {
      return text.length();
    }

    String text() {
      return text.toString();
    }
  }
}
