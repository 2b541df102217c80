package dev.skew.rehearse.run;

import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the expectations that no run of a scenario can decide, because their measure or invariant
 * does not apply to it. It builds the cluster and asks its systems, but does not run it.
 */
public final class ExpectationWarnings {

  private static final YamlTree.Kind KIND = new YamlTree.Kind("a scenario", "a key");

  private ExpectationWarnings() {}

  /**
   * One warning for each such expectation, in the order of the file.
   *
   * @param file the name to show in the warnings
   * @param text the source of the scenario
   */
  public static List<Problem> of(String file, String text, Scenario scenario) {
    Map<Integer, String> reasons = reasons(scenario);
    if (reasons.isEmpty()) {
      return List.of();
    }

    List<YamlValue> written = expectationsIn(YamlValue.read(text, KIND, new Problems(file)));
    boolean areLocated = written.size() == scenario.allExpectations().size();
    List<Problem> warnings = new ArrayList<>();
    reasons.forEach(
        (index, reason) ->
            warnings.add(
                areLocated
                    ? written.get(index).problem(0, reason)
                    : new Problem(file, 1, 1, "expect", reason)));
    return warnings.stream().sorted().toList();
  }

  private static Map<Integer, String> reasons(Scenario scenario) {
    if (scenario.allExpectations().stream().noneMatch(ExpectationWarnings::isOfGroundTruth)) {
      return Map.of();
    }
    RunRequest request = RunRequest.of(scenario.withHistory(Duration.ZERO), 1);
    try (Run run = Run.begin(request, RunListener.NONE)) {
      return run.inapplicableExpectations();
    }
  }

  private static boolean isOfGroundTruth(Expectation expectation) {
    return expectation.probe() instanceof Probe.OfMeasure
        || expectation.probe() instanceof Probe.OfInvariant;
  }

  /** The expectations in a file, in the order of {@link Scenario#allExpectations}. */
  private static List<YamlValue> expectationsIn(@Nullable YamlValue root) {
    if (root == null) {
      return List.of();
    }
    return Stream.concat(Stream.of(root), root.itemsAt("timeline").stream())
        .<YamlValue>flatMap(owner -> Stream.ofNullable(owner.at("expect")))
        .flatMap(expect -> expect.isList() ? expect.items().stream() : Stream.of(expect))
        .toList();
  }
}
