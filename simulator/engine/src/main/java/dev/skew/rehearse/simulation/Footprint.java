package dev.skew.rehearse.simulation;

import dev.skew.rehearse.scenario.Scenario;

/** Predicts the heap that a system needs for its first virtual seconds, in bytes. */
public interface Footprint {

  /** The time that the prediction covers: one scrape interval, so every target has its series. */
  double START_SECONDS = 15;

  long CONNECTION_BYTES = 650;

  /**
   * One workload during that time.
   *
   * @param keys the distinct keys that are requested
   * @param rows the distinct keys that are written
   * @param sessionKeys the distinct pairs of session and key
   */
  record Load(
      double servers,
      double requests,
      double writes,
      double keys,
      double rows,
      double sessionKeys,
      double checkerBytes) {}

  /** The number of series that all its machines export. */
  default double series(double servers) {
    return 50 * servers;
  }

  /** The number of series that all its machines export, if that depends on the scenario. */
  default double series(Scenario scenario, double servers) {
    return series(servers);
  }

  /** What does not change during a run. */
  default long fixedBytes(Scenario scenario) {
    return 0;
  }

  /** Connections and state between servers, given the requests of all workloads. */
  default double peerBytes(double servers, double requests) {
    return 0;
  }

  default double workloadBytes(Load load) {
    return load.checkerBytes()
        + load.rows() * load.servers() * 100
        + load.writes() * (200 + 10 * load.servers());
  }

  /** The expected number of different items among uniform draws from a population. */
  static double distinct(double population, double draws) {
    return population == 0 ? 0 : -population * StrictMath.expm1(-draws / population);
  }
}
