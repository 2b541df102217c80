package dev.skew.serve.team;

import dev.skew.serve.journal.Stored;
import dev.skew.training.maturity.Answers;
import dev.skew.training.maturity.MaturityReport;
import dev.skew.training.maturity.PastRun;
import java.util.ArrayList;
import java.util.List;

/**
 * The persistent state of a team.
 *
 * @param runs ordered by end time
 * @param history the score, with one point for each day on which it changed
 */
record Memory(List<PastRun> runs, Answers answers, List<MaturityReport.Point> history)
    implements Stored {

  /** Older runs are dropped to keep a snapshot below 1 MB. */
  static final int MAX_RUNS = 200;

  /** Enough for ten years of weekly changes. */
  private static final int MAX_POINTS = 500;

  static final Memory NONE = new Memory(List.of(), Answers.NONE, List.of());

  Memory {
    runs = List.copyOf(runs);
    history = List.copyOf(history);
  }

  boolean contains(PastRun run) {
    return runs.stream().anyMatch(each -> each.id().equals(run.id()));
  }

  Memory with(TeamLog.Event event) {
    if (event instanceof TeamLog.Kept kept) {
      return new Memory(appendBounded(MAX_RUNS, runs, kept.run()), answers, history);
    }
    if (event instanceof TeamLog.Answered answered) {
      return new Memory(runs, answered.answers(), history);
    }
    MaturityReport.Point point = ((TeamLog.Scored) event).point();
    List<MaturityReport.Point> before =
        history.stream().filter(each -> !each.day().equals(point.day())).toList();
    return new Memory(runs, answers, appendBounded(MAX_POINTS, before, point));
  }

  private static <T> List<T> appendBounded(int maxSize, List<T> all, T next) {
    List<T> kept = new ArrayList<>(all.subList(Math.max(0, all.size() + 1 - maxSize), all.size()));
    kept.add(next);
    return kept;
  }
}
