package dev.skew.rehearse.jepsen;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import java.util.List;

/**
 * Collects the {@link JepsenHistory} of a replay in memory, which counts toward that of the run.
 */
public final class ReplayedHistory implements RunListener, Onlooker {

  /** The text is copied into a string, and from there into a response. */
  private static final int COPIES = 3;

  private final StringBuilder text = new StringBuilder();

  private ReplayedHistory() {}

  public static String of(SimulationRunner runner, RunRequest request) {
    ReplayedHistory collected = new ReplayedHistory();
    if (request.endNanos() > 0) {
      JepsenHistory history = new JepsenHistory(collected.text);
      runner.run(request, new Listeners(List.of(history, collected)));
      history.end();
    }
    return collected.text.toString();
  }

  @Override
  public List<Onlooker> onlookers(Cluster cluster) {
    return List.of(this);
  }

  @Override
  public long nextNanos() {
    return Long.MAX_VALUE;
  }

  @Override
  public void look(long atNanos) {}

  @Override
  public long estimatedBytes() {
    return (long) COPIES * text.capacity();
  }
}
