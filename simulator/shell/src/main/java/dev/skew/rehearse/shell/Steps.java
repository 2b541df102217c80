package dev.skew.rehearse.shell;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs the parts of a command one after another. */
public final class Steps {

  private Steps() {}

  /** Continues after a failure, and exits with the highest status. */
  public static <T> Turn each(List<T> items, Function<T, Turn> action) {
    return from(0, ShellAnswer.NOTHING, items, action);
  }

  private static <T> Turn from(
      int first, ShellAnswer before, List<T> items, Function<T, Turn> action) {
    ShellAnswer all = before;
    for (int i = first; i < items.size(); i++) {
      Turn turn = action.apply(items.get(i));
      if (!(turn instanceof Turn.Done done)) {
        int next = i + 1;
        ShellAnswer earlier = all;
        return turn.andThen(answer -> from(next, join(earlier, answer), items, action));
      }
      all = join(all, done.answer());
    }
    return Turn.done(all);
  }

  private static ShellAnswer join(ShellAnswer one, ShellAnswer other) {
    return one.then(other).withExitCode(Math.max(one.exitCode(), other.exitCode()));
  }

  /** The same slow work, followed by another function of its continuation. */
  public static Turn continuing(Turn.Offload offload, Function<Supplier<Turn>, Turn> next) {
    return new Turn.Offload(
        () -> {
          Supplier<Turn> then = offload.work().get();
          return () -> next.apply(then);
        });
  }
}
