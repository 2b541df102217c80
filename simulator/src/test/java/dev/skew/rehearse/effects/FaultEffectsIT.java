package dev.skew.rehearse.effects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.effects.Trials.Outcome;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.testkit.Soak;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * On every target, a fault has a measured effect or is refused. Outside the soak profile, a sample
 * of the pairs runs: {@code -Dskew.seed=N} draws another.
 */
class FaultEffectsIT {

  private static final int SAMPLE_SIZE = 100;

  /** They shift the random numbers of a run, in other ways than the controls do. */
  private static final List<String> PLACEBOS =
      List.of(
          "workload --factor 0 --duration 150ms",
          "network delay --latency 20us --jitter 20us",
          "node slow --factor 1.01 --nodes all && chaos workload --factor 1.01");

  private static final Trials TRIALS = new Trials();

  static Stream<Pair> sample() {
    List<Pair> pairs = new ArrayList<>(Pair.all());
    Collections.shuffle(pairs, new Random(Long.getLong("skew.seed", 1)));
    return pairs.stream().limit(SAMPLE_SIZE);
  }

  static Stream<Named<FaultCase>> faults() {
    return FaultCases.ALL.stream().map(each -> Named.of(each.command(), each));
  }

  static Stream<String> systems() {
    return Target.ALL.stream().map(Target::system).distinct();
  }

  @ParameterizedTest
  @MethodSource("sample")
  void aFaultHasAnEffectOrIsRefused(Pair pair) throws ScenarioException {
    assertThat(TRIALS.run(pair))
        .as("%s, as seen by %s", pair, pair.witness())
        .isNotEqualTo(Outcome.NO_EFFECT);
  }

  /** A case that all targets refuse, perhaps for a mistake in its command, would prove nothing. */
  @Tag("soak")
  @ParameterizedTest
  @MethodSource("faults")
  void aFaultAffectsSomeTargetsAndAllOthersRefuseIt(FaultCase fault) throws ScenarioException {
    Map<Outcome, List<Pair>> pairs = new EnumMap<>(Outcome.class);
    for (Pair pair : Pair.allOf(fault)) {
      pairs.computeIfAbsent(TRIALS.run(pair), outcome -> new ArrayList<>()).add(pair);
    }

    assertThat(pairs.getOrDefault(Outcome.NO_EFFECT, List.of())).as("without effect").isEmpty();
    assertThat(pairs).containsKey(Outcome.EFFECT);
  }

  @ParameterizedTest
  @MethodSource("systems")
  void noiseIsNoEffect(String system) throws ScenarioException {
    Setting setting = new Setting(system, Conditions.USUAL);
    Controls controls = TRIALS.controlsOf(setting);
    Observation undisturbed = Observation.of(setting.withFault("network heal"));

    for (String placebo : Soak.ENABLED ? PLACEBOS : PLACEBOS.subList(0, 1)) {
      Observation disturbed = Observation.of(setting.withFault(placebo));

      assertThat(disturbed.refusals()).as(placebo).isEmpty();
      assertThat(disturbed.series().equals(undisturbed.series())).as(placebo).isFalse();
      assertThat(controls.changedIn(disturbed, Witness.MONITORING)).as(placebo).isEmpty();
    }
  }

  /** Its effect depends on the state of its target, so it does not wait for the sample. */
  @ParameterizedTest
  @ValueSource(strings = {"pages", "emails"})
  void aFlushEmptiesACacheOrAQueue(String service) throws ScenarioException {
    String command = "service flush --service " + service;
    Pair pair =
        Pair.all().stream().filter(each -> each.command().equals(command)).findAny().orElseThrow();

    assertThat(TRIALS.run(pair)).isEqualTo(Outcome.EFFECT);
  }

  @Test
  void aFaultThatDoesNothingIsFound() throws ScenarioException {
    Target target = Target.ALL.get(0);
    FaultCase idle = FaultCase.of(Witness.MONITORING, "node slow --factor 1 --nodes {nodes}");
    FaultCase crash = FaultCase.of(Witness.CLIENTS, "node crash --nodes {nodes}");

    assertThat(TRIALS.run(Pair.of(idle, target))).isEqualTo(Outcome.NO_EFFECT);
    assertThat(TRIALS.run(Pair.of(crash, target))).isEqualTo(Outcome.EFFECT);
  }
}
