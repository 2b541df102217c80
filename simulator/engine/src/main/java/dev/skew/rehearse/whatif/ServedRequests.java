package dev.skew.rehearse.whatif;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import java.util.List;

/**
 * Counts the requests that a run serves, as the evidence for a comparison. A system that is down
 * has no retries, duplicates or slow responses, which does not make it better.
 */
public final class ServedRequests implements RunListener {

  private static final long PERIOD_MILLIS = 100;

  /** Of the requests that the other run has served. */
  private static final double MIN_SHARE = 0.1;

  private final RequestCounts counts = new RequestCounts(PERIOD_MILLIS);

  @Override
  public List<Onlooker> onlookers(Cluster cluster) {
    cluster.observeCompletions(counts::onCompleted);
    return List.of();
  }

  /** Whether this run has served enough after a time to count as better than another. */
  public boolean canShowGainOver(ServedRequests other, long sinceNanos) {
    RequestCounts.Count own = after(sinceNanos);
    RequestCounts.Count others = other.after(sinceNanos);
    if (others.total() == 0) {
      return own.total() == 0; // without any traffic, the measures are those of the servers
    }
    long served = own.total() - own.failed();
    return served > 0 && served >= MIN_SHARE * (others.total() - others.failed());
  }

  private RequestCounts.Count after(long nanos) {
    return counts.between(nanos / SimTime.MILLISECOND + PERIOD_MILLIS, Long.MAX_VALUE);
  }
}
