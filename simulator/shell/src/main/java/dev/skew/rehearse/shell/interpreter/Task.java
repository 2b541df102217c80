package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.Turn;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A part of a script that may have to wait for the simulation. A {@link Fiber} runs it without a
 * thread and without growing the Java stack.
 */
sealed interface Task<T> {

  /** Exit status 0. */
  Task<Integer> OK = of(0);

  record Value<T>(T value) implements Task<T> {}

  record Bind<A, T>(Task<A> first, Function<A, Task<T>> next) implements Task<T> {}

  record Rescue<T>(Task<T> body, Function<Jump, Task<T>> handler) implements Task<T> {}

  /** Yields a turn to the shell's caller, given the function that resumes the task. */
  record Suspend<T>(Function<Function<T, Turn>, Turn> turn) implements Task<T> {}

  static <T> Task<T> of(T value) {
    return new Value<>(value);
  }

  /** A task that is built only when it is reached. */
  static <T> Task<T> defer(Supplier<Task<T>> task) {
    return OK.then(ignored -> task.get());
  }

  /** Runs a body, and a handler if a jump leaves it. */
  static <T> Task<T> attempt(Supplier<Task<T>> body, Function<Jump, Task<T>> handler) {
    return new Rescue<>(defer(body), handler);
  }

  /** Runs a body, and then a cleanup however the body ends. */
  static <T> Task<T> always(Supplier<Task<T>> body, Runnable cleanup) {
    return attempt(
            body,
            jump -> {
              cleanup.run();
              throw jump;
            })
        .peek(value -> cleanup.run());
  }

  /** Runs a task for each item in order, and collects the results. */
  static <A, T> Task<List<T>> each(List<A> items, Function<A, Task<T>> task) {
    return defer(() -> each(items.iterator(), task, new ArrayList<>()));
  }

  private static <A, T> Task<List<T>> each(
      Iterator<A> items, Function<A, Task<T>> task, List<T> results) {
    if (!items.hasNext()) {
      return of(results);
    }
    return task.apply(items.next())
        .then(
            result -> {
              results.add(result);
              return each(items, task, results);
            });
  }

  /** Runs a task for each item, and concatenates their lists of results. */
  static <A, T> Task<List<T>> flat(List<A> items, Function<A, Task<List<T>>> task) {
    return each(items, task).map(lists -> lists.stream().flatMap(List::stream).toList());
  }

  default <R> Task<R> then(Function<T, Task<R>> next) {
    return new Bind<>(this, next);
  }

  default <R> Task<R> map(Function<T, R> function) {
    return then(value -> of(function.apply(value)));
  }

  /** The same task, followed by an action on its result. */
  default Task<T> peek(Consumer<T> action) {
    return map(
        value -> {
          action.accept(value);
          return value;
        });
  }

  /** The same task with another result. */
  default <R> Task<R> yielding(R result) {
    return map(ignored -> result);
  }
}
