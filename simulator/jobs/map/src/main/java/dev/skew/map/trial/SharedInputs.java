package dev.skew.map.trial;

import dev.skew.rehearse.monitor.RunCoverage;
import dev.skew.rehearse.scenario.Scenario;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What follows from the parts of a scenario that the runs of one tuning share, computed once. It
 * compares the parts by identity, because comparing their contents costs as much as it saves.
 * Thread-safe.
 */
final class SharedInputs {

  // Neither map is iterated.
  private final Map<Object, Optional<String>> digests =
      Collections.synchronizedMap(new IdentityHashMap<>());
  private final Map<String, Map<String, Long>> scrapeIntervals = new ConcurrentHashMap<>();

  /** The digest of the {@link RunKey} of some inputs. */
  Optional<String> keyOf(Object... inputs) {
    return RunKey.withDigests(this::digestOf, inputs).map(RunKey::digest);
  }

  private Optional<String> digestOf(Object part) {
    return digests.computeIfAbsent(part, RunKey::digestOf);
  }

  /** A cached {@link RunCoverage#scrapeMillisByJob}. */
  Map<String, Long> scrapeMillisByJob(Scenario scenario) {
    return RunKey.withDigests(
            this::digestOf,
            scenario.model(),
            scenario.topology(),
            scenario.machinery(),
            scenario.monitoring())
        .map(
            key ->
                scrapeIntervals.computeIfAbsent(
                    key, any -> RunCoverage.scrapeMillisByJob(scenario)))
        .orElseGet(() -> RunCoverage.scrapeMillisByJob(scenario));
  }
}
