package dev.skew.rehearse.scenario;

/**
 * Seeds that give course drills the same healthy system, and so the same calibration of history.
 *
 * <p>They have eleven digits. The first two select the system: its machines, clocks, leaders, pod
 * names and traffic. The whole seed selects the incident, so the system reveals nothing about it.
 */
public final class SystemSeeds {
  private static final long SEEDS_PER_SYSTEM = 1_000_000_000;
  private static final int FIRST_SYSTEM = 10;
  private static final int SYSTEMS = 90;

  private SystemSeeds() {}

  /** Whether different seeds of a scenario can have the same system. */
  public static boolean applyTo(Scenario scenario) {
    return scenario.hasNoise() && ModelFeature.SHARED_SYSTEMS.isIn(scenario.model());
  }

  /** The seed of an incident in a system. Both numbers wrap around. */
  public static long combine(long system, long incident) {
    long prefix = FIRST_SYSTEM + Math.floorMod(system, (long) SYSTEMS);
    return prefix * SEEDS_PER_SYSTEM + Math.floorMod(incident, SEEDS_PER_SYSTEM);
  }

  /** The first seed with the same system; the seed itself if it shares its system with no other. */
  public static long systemOf(Scenario scenario, long seed) {
    long prefix = seed / SEEDS_PER_SYSTEM;
    boolean isShared =
        prefix >= FIRST_SYSTEM && prefix < FIRST_SYSTEM + SYSTEMS && applyTo(scenario);
    return isShared ? prefix * SEEDS_PER_SYSTEM : seed;
  }
}
