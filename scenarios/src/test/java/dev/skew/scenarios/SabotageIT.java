package dev.skew.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.Seed;
import dev.skew.kernel.SimTime;
import dev.skew.rehearse.catalog.ScenarioBase;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.nemesis.PlannedEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Spoils the built-in scenarios as a careless user would. None of them may then pass. The soak
 * profile runs all cases, and other builds a sample that {@code -Dskew.seed} selects. {@code
 * -Dskew.sabotage=REGEX} limits them to some files.
 */
@Execution(ExecutionMode.CONCURRENT)
class SabotageIT {

  private static final long SAMPLE_SEED = Long.getLong("skew.seed", 1);
  private static final String SELECTED = System.getProperty("skew.sabotage", ".*");
  private static final int SAMPLED_RUNS = 4;
  private static final int SAMPLED_MISSPELLINGS = 40;

  /** The sample is drawn from the scenarios with at most this many events. */
  private static final long MAX_SAMPLED_EVENTS = 50_000;

  /** A built-in scenario, with the first seed that it is known to pass with. */
  private record Subject(String name, String text, Scenario scenario, long seed) {

    Report run(Scenario changed, OptionalLong untilNanos, RunListener listener) {
      return new Simulation().run(new RunRequest(changed, seed, List.of(), untilNanos), listener);
    }

    Report run(Scenario changed) {
      return run(changed, OptionalLong.empty(), RunListener.NONE);
    }
  }

  @TestFactory
  Stream<DynamicTest> noScenarioPassesWithoutItsCommands() throws IOException {
    return without(entry -> !entry.benign(), subjects());
  }

  /** A scenario must not pass merely because its repairs have run. */
  @TestFactory
  Stream<DynamicTest> noScenarioPassesWithOnlyItsRepairs() throws IOException {
    Predicate<TimelineEntry> isRepair = entry -> entry.script().isOperatorAct();
    return without(
        isRepair.negate().and(entry -> !entry.benign()),
        subjects().filter(each -> each.scenario.commands().stream().anyMatch(isRepair)));
  }

  private static Stream<DynamicTest> without(
      Predicate<TimelineEntry> removed, Stream<Subject> subjects) {
    return sample(
        SAMPLED_RUNS,
        subjects
            .filter(each -> each.scenario.commands().stream().anyMatch(removed))
            .map(
                each ->
                    test(
                        each.name, () -> assertNoPass(each.run(without(removed, each.scenario))))));
  }

  private static Scenario without(Predicate<TimelineEntry> removed, Scenario scenario) {
    if (scenario.story().isEmpty()) {
      return scenario.withTimeline(scenario.timeline().stream().filter(removed.negate()).toList());
    }
    return scenario.withStory(
        scenario.story().map(step -> step.withCommand(step.command().filter(removed.negate()))));
  }

  @TestFactory
  Stream<DynamicTest> noScenarioPassesWithAMisspelledName() throws IOException {
    return sample(
        SAMPLED_MISSPELLINGS,
        subjects()
            .flatMap(
                subject ->
                    Misspellings.of(subject.text).stream()
                        .map(
                            each ->
                                test(
                                    subject.name + ", " + each.description(),
                                    () ->
                                        readable(each.text())
                                            .map(subject::run)
                                            .ifPresent(SabotageIT::assertNoPass)))));
  }

  /** Empty if the reader refuses the text, which is the best outcome. */
  private static Optional<Scenario> readable(String text) {
    try {
      return Optional.of(ScenarioReader.read("misspelled.yaml", text));
    } catch (ScenarioException e) {
      return Optional.empty();
    }
  }

  @TestFactory
  Stream<DynamicTest> noScenarioPassesIfItStopsBeforeItsLastFault() throws IOException {
    return sample(
        SAMPLED_RUNS, subjects().map(each -> test(each.name, () -> assertNoPass(stopEarly(each)))));
  }

  /** A scenario without faults stops after a minute, or halfway. */
  private static Report stopEarly(Subject subject) {
    long durationNanos = subject.scenario.duration().toNanos();
    long lastNanos =
        PlannedEntry.of(subject.scenario.timeline(), new Seed(subject.seed)).stream()
            .filter(each -> !each.entry().benign() && each.startNanos() > 0)
            .mapToLong(PlannedEntry::startNanos)
            .max()
            .orElse(Math.min(SimTime.MINUTE, durationNanos / 2));
    return subject.run(subject.scenario, OptionalLong.of(lastNanos - 1), RunListener.NONE);
  }

  @TestFactory
  Stream<DynamicTest> noScenarioThatExpectsAlertsPassesWithoutRules() throws IOException {
    AlertingConfig noRules = AlertingConfig.of(List.of());
    return sample(
        SAMPLED_RUNS,
        subjects()
            .filter(
                each ->
                    each.scenario.allExpectations().stream().anyMatch(it -> readsRules(it.probe())))
            .map(
                each ->
                    test(
                        each.name,
                        () ->
                            assertNoPass(each.run(each.scenario, OptionalLong.empty(), noRules)))));
  }

  private static boolean readsRules(Probe probe) {
    return probe instanceof Probe.OfAlert
        || (probe instanceof Probe.OfMeasure measure
            && measure.type() == Measure.LONGEST_UNPAGED_OUTAGE);
  }

  /** A sweep fails if none of its seeds meets an expectation that only some seed must meet. */
  private static void assertNoPass(Report report) {
    boolean passes =
        report.verdict() == Report.Verdict.PASSED
            && !report.hasCheckedNothing()
            && report.expectations().stream().allMatch(Report.ExpectationResult::met);
    assertThat(passes).as("the sabotaged run passes").isFalse();
  }

  private static Stream<Subject> subjects() throws IOException {
    List<PinnedRun> pins = PinnedRun.readAll(Model.DEFAULT);
    List<Subject> subjects = new ArrayList<>();
    for (Path file : Catalog.files()) {
      String name = Catalog.name(file);
      PinnedRun pin =
          pins.stream()
              .filter(each -> each.file().equals(name) && each.length() == PinnedRun.Length.FULL)
              .findFirst()
              .orElseThrow();
      if (name.matches(SELECTED) && (PinnedRun.SOAK || pin.events() <= MAX_SAMPLED_EVENTS)) {
        String text = ScenarioBase.complete(file, Files.readString(file));
        subjects.add(new Subject(name, text, Catalog.read(file), pin.seed()));
      }
    }
    return subjects.stream();
  }

  private static DynamicTest test(String name, Runnable check) {
    return DynamicTest.dynamicTest(name, check::run);
  }

  private static Stream<DynamicTest> sample(int size, Stream<DynamicTest> tests) {
    List<DynamicTest> all = new ArrayList<>(tests.toList());
    assertThat(!all.isEmpty() || !SELECTED.equals(".*")).as("there are cases").isTrue();
    Collections.shuffle(all, new Random(SAMPLE_SEED));
    return PinnedRun.SOAK ? all.stream() : all.stream().limit(size);
  }
}
