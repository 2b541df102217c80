package dev.skew.training.progress;

import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.drill.Callout;
import dev.skew.rehearse.drill.DrillSession;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects the notices of a run in this process. */
public final class NoticeWatch implements RunListener {

  private @Nullable Cluster cluster;
  private final Routing routing;
  private Supplier<Optional<Callout>> callout = Optional::empty;
  private int taken;

  public NoticeWatch(Scenario scenario, AlertingConfig alerting) {
    this.routing = alerting.routingFor(scenario);
  }

  /** Follows a drill, so that its call from support is also reported. */
  public void follow(DrillSession session) {
    callout = session::callout;
  }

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
        alerts,
        routing,
        callout.get(),
        Objects.requireNonNull(cluster).tickets().replies(),
        hasEnded ? OptionalLong.of(nowNanos()) : OptionalLong.empty());
  }

  /** The notices since the previous call. */
  public List<Notice> take(AlertHistory alerts, boolean hasEnded) {
    List<Notice> all = all(alerts, hasEnded);
    List<Notice> newNotices = List.copyOf(all.subList(Math.min(taken, all.size()), all.size()));
    taken = all.size();
    return newNotices;
  }
}
