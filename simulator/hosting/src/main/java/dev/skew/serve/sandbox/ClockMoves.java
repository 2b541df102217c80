package dev.skew.serve.sandbox;

import static dev.skew.kernel.Checks.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The latest moves of a sandbox's clock, which are kept so that a repeated request moves it once.
 *
 * @param all oldest first; only the last can be in progress
 */
record ClockMoves(List<ClockMove> all) {

  static final ClockMoves NONE = new ClockMoves(List.of());

  private static final int MAX_MOVES = 1_000;

  ClockMoves {
    all = List.copyOf(all);
  }

  Optional<ClockMove> find(String id) {
    return all.stream().filter(each -> each.id().equals(id)).findFirst();
  }

  Optional<ClockMove> inProgress() {
    return all.isEmpty()
        ? Optional.empty()
        : Optional.of(all.get(all.size() - 1)).filter(last -> last.result() == null);
  }

  ClockMoves with(ClockMove started) {
    check(inProgress().isEmpty(), "move %s started during another", started.id());
    List<ClockMove> latest =
        new ArrayList<>(all.subList(all.size() < MAX_MOVES ? 0 : 1, all.size()));
    latest.add(started);
    return new ClockMoves(latest);
  }

  /** Ends the move in progress, if there is one. */
  ClockMoves endedWith(ClockMove.Result result) {
    return new ClockMoves(
        all.stream().map(each -> each.result() == null ? each.endedWith(result) : each).toList());
  }

  ClockMoves interruptedAt(long nanos) {
    return endedWith(new ClockMove.Result(ClockMove.Outcome.INTERRUPTED, nanos, false, ""));
  }
}
