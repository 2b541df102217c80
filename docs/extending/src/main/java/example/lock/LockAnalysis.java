package example.lock;

import dev.skew.kernel.text.YamlBlock;
import dev.skew.rehearse.incident.metrics.AnalysisSpec;
import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.incident.metrics.DetectedFault;
import dev.skew.rehearse.incident.metrics.Detector;
import dev.skew.rehearse.incident.metrics.DetectorResults;
import dev.skew.rehearse.incident.metrics.Episode;
import dev.skew.rehearse.incident.metrics.Finding.Kind;
import dev.skew.rehearse.incident.metrics.RecordedCluster;
import dev.skew.rehearse.incident.metrics.RecordedServer;
import java.util.List;

/** Finds stalled expiry in the metrics of an incident. */
final class LockAnalysis {

  private static final String LEASES = "lock_leases";
  private static final String EXPIRED = "lock_expired_leases_total";

  /** Leases are assumed to be shorter than this. */
  private static final long MIN_STALL_MILLIS = 30_000;

  private static final Kind STALLED_EXPIRY =
      Kind.fault("stalled expiry", "chaos lock stall-expiry --nodes NODES", "");

  private LockAnalysis() {}

  static AnalysisSpec spec() {
    return new AnalysisSpec("the lock service", "lock_", List.of(LEASES, EXPIRED))
        .counters(EXPIRED)
        .signals(out -> out.add("held locks", "", 20, out.server().target().max(LEASES)))
        .section("locks", cluster -> new YamlBlock().put("lease", "10s").remark("assumed"))
        .detector(Detector.Stage.SYMPTOMS, LockAnalysis::detectStalls);
  }

  private static void detectStalls(RecordedCluster cluster, DetectorResults results) {
    for (RecordedServer server : cluster.servers()) {
      long interval = server.intervalMillis();
      Curve held = server.target().max(LEASES);
      Curve expired =
          server.target().max(EXPIRED).increases(interval).without(time -> held.at(time, 0) == 0);
      for (Episode idle : expired.episodes(count -> count == 0)) {
        if (idle.samples() * interval >= MIN_STALL_MILLIS) {
          // Expiry stopped in the interval before the first one without an increase.
          Episode when = idle.startingIn(idle.first() - 2 * interval, idle.first() - interval);
          results.add(DetectedFault.of(STALLED_EXPIRY, server, when, "No held lock expired."));
        }
      }
    }
  }
}
