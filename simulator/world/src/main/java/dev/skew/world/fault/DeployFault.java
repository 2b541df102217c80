package dev.skew.world.fault;

import dev.skew.world.version.Version;
import java.time.Duration;

/**
 * Restarts nodes with another version; active until the last of them is up.
 *
 * @param ratio old to new nodes, if the target is {@link Whole#MIXED}
 * @param canary the fraction of nodes upgraded together in the first step; 0 for none
 * @param pace how long all nodes must be up before the next restart
 * @param force deploy even if nodes are down
 */
public record DeployFault(Aim aim, Ratio ratio, double canary, Duration pace, boolean force)
    implements Fault {

  public static final Duration DEFAULT_PACE = Duration.ofSeconds(10);

  public static final String RATIO_WITHOUT_MIX = "ratio requires --version mixed";

  /** The target version of a deploy. */
  public sealed interface Aim {}

  /** A specific version. */
  public record To(Version version) implements Aim {}

  /** Targets that depend on the installed versions. */
  public enum Whole implements Aim {
    /** Upgrades some nodes to the release after the newest installed one. */
    MIXED,
    /** The previously installed version. */
    ROLLBACK
  }

  /** The ratio of unchanged to upgraded nodes, such as {@code 50:50}. */
  public record Ratio(int old, int fresh) {

    public static final Ratio EVEN = new Ratio(50, 50);

    public Ratio {
      if (old < 1 || fresh < 1) {
        throw new IllegalArgumentException(
            "both sides of a ratio must be at least 1, got " + old + ":" + fresh);
      }
    }

    /** The fraction of nodes that is upgraded. */
    public double freshShare() {
      return (double) fresh / (old + fresh);
    }

    @Override
    public String toString() {
      return old + ":" + fresh;
    }
  }

  public DeployFault {
    Ranges.ratio("canary", canary);
    Ranges.notNegative("pace", pace);
    if (aim == Whole.MIXED && (canary > 0 || !pace.equals(DEFAULT_PACE))) {
      throw new IllegalArgumentException(
          "a mixed deploy is a single step and does not accept --canary or --pace");
    }
    if (aim != Whole.MIXED && !ratio.equals(Ratio.EVEN)) {
      throw new IllegalArgumentException(RATIO_WITHOUT_MIX);
    }
  }

  @Override
  public <R> R accept(Handler<R> handler) {
    return handler.onDeploy(this);
  }
}
