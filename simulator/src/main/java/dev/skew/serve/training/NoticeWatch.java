package dev.skew.serve.training;

import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects the notices of a run in this process. */
public final class NoticeWatch implements RunListener {

  private @Nullable Cluster cluster;
  private int taken;

  @Override
  public List<Onlooker> onlookers(Cluster observed) {
    cluster = observed;
    return List.of();
  }

  public long nowNanos() {
    return Objects.requireNonNull(cluster).queue().nowNanos();
  }

  public List<Notice> all(AlertHistory alerts, boolean hasEnded) {
    return Notice.all(
        alerts, Objects.requireNonNull(cluster).tickets().replies(), nowNanos(), hasEnded);
  }

  /** The notices since the previous call. */
  public List<Notice> take(AlertHistory alerts, boolean hasEnded) {
    List<Notice> all = all(alerts, hasEnded);
    List<Notice> newNotices = List.copyOf(all.subList(Math.min(taken, all.size()), all.size()));
    taken = all.size();
    return newNotices;
  }
}
