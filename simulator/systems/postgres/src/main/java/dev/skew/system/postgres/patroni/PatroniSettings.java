package dev.skew.system.postgres.patroni;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import java.time.Duration;

/** Patroni's configuration when a run begins. */
public record PatroniSettings(
    boolean enabled,
    Duration ttl,
    Duration loopWait,
    Duration retryTimeout,
    long maximumLagOnFailover,
    boolean failsafeMode,
    SynchronousMode synchronousMode,
    int synchronousNodeCount,
    boolean usePgRewind,
    boolean useSlots,
    Duration primaryStartTimeout,
    boolean watchdog,
    boolean checksOwner) {

  public static final PatroniSettings DEFAULT = defaults(/* checksOwner= */ true);

  /** The defaults up to model 5, which is frozen. */
  public static final PatroniSettings MODEL_5 = defaults(/* checksOwner= */ false);

  private static PatroniSettings defaults(boolean checksOwner) {
    return new PatroniSettings(
        /* enabled= */ true,
        Duration.ofSeconds(30),
        Duration.ofSeconds(10),
        Duration.ofSeconds(10),
        1 << 20,
        /* failsafeMode= */ false,
        SynchronousMode.OFF,
        1,
        /* usePgRewind= */ true,
        /* useSlots= */ true,
        Duration.ofMinutes(5),
        /* watchdog= */ false,
        checksOwner);
  }

  /** The version that Patroni reports. Frozen models report the same one for both behaviors. */
  public String version(Model model) {
    return checksOwner && ModelFeature.NEWER_SERVER_VERSIONS.isIn(model) ? "3.0.3" : "3.0.2";
  }

  /** {@code synchronous_mode}, and with {@code STRICT} also {@code synchronous_mode_strict}. */
  public enum SynchronousMode implements Keyword {
    OFF,
    ON,
    STRICT
  }
}
