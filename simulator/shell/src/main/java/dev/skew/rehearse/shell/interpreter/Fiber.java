package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import java.util.ArrayDeque;
import java.util.Deque;

/** Runs a {@link Task} on its own stack, from one suspension to the next. */
final class Fiber {

  private final Deque<Task<?>> stack = new ArrayDeque<>();

  /**
   * Counts the starts and resumptions, so that a continuation from before a cancel does nothing.
   */
  private int resumptions;

  private Turn last = Turn.done(ShellAnswer.NOTHING);

  /** Runs until the task suspends or ends, and returns that turn. */
  Turn start(Task<Turn> task) {
    return run(task);
  }

  /** Resumes a waiting task by raising a jump where it waits. */
  Turn raise(Jump jump) {
    return run(
        Task.defer(
            () -> {
              throw jump;
            }));
  }

  private Turn run(Task<?> first) {
    int resumption = ++resumptions;
    Task<?> task = first;
    while (true) {
      if (task instanceof Task.Bind<?, ?> bind) {
        stack.push(bind);
        task = bind.first();
      } else if (task instanceof Task.Rescue<?> rescue) {
        stack.push(rescue);
        task = rescue.body();
      } else if (task instanceof Task.Suspend<?> suspend) {
        return suspend(suspend, resumption);
      } else if (stack.isEmpty()) {
        last = (Turn) ((Task.Value<?>) task).value();
        return last;
      } else if (stack.pop() instanceof Task.Bind<?, ?> bind) {
        task = proceed(bind, ((Task.Value<?>) task).value());
      }
    }
  }

  private <T> Turn suspend(Task.Suspend<T> suspend, int resumption) {
    return suspend.turn().apply(value -> resumption == resumptions ? run(Task.of(value)) : last);
  }

  @SuppressWarnings("unchecked") // The value is the result of bind.first().
  private <A> Task<?> proceed(Task.Bind<A, ?> bind, Object value) {
    try {
      return bind.next().apply((A) value);
    } catch (Jump jump) {
      while (!stack.isEmpty()) {
        if (stack.pop() instanceof Task.Rescue<?> rescue) {
          return handle(rescue, jump);
        }
      }
      throw jump;
    }
  }

  private static <T> Task<T> handle(Task.Rescue<T> rescue, Jump jump) {
    return Task.defer(() -> rescue.handler().apply(jump));
  }
}
