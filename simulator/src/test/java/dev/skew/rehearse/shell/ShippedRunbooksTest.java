package dev.skew.rehearse.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.runbook.Step;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.whatif.Fork;
import dev.skew.rehearse.whatif.ForkException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Somebody follows each runbook in a scenario that needs it, whose own operators stay at home. Each
 * step ticks when it is done and not before, and then the trouble is over.
 */
class ShippedRunbooksTest {

  private static final Pattern TICKED = Pattern.compile("(?m)^\\[x] +(\\d+) ");

  /**
   * Who follows which runbook where.
   *
   * @param atSeconds when they sit down
   * @param left to them: names of the scenario's own remedies
   * @param variables that the runbook's commands need
   * @param answer that they give where the runbook asks; empty where it does not
   */
  private record Walk(
      String runbook,
      String scenario,
      int atSeconds,
      List<String> left,
      String variables,
      String answer) {

    @Override
    public String toString() {
      return runbook + " in " + scenario;
    }
  }

  static List<Walk> walks() {
    return List.of(
        new Walk(
            "split-brain",
            "split-brain-runbook",
            100,
            List.of("freeze", "promote", "replay", "rejoin", "resume"),
            "MAJORITY=etcd-0,etcd-1,etcd-2 MINORITY=etcd-3,etcd-4 OTHER=etcd-3",
            "clear"),
        new Walk(
            "multiple-leaders", "multiple-leaders", 80, List.of("step-down"), "POD=etcd-0", ""),
        new Walk(
            "impossible-timestamps",
            "impossible-timestamps",
            80,
            List.of("exclude", "remedy"),
            "NODE=store-3",
            "last-write-wins"),
        new Walk(
            "duplicate-operations",
            "duplicate-operations",
            35,
            List.of("keys", "breakers", "timeouts"),
            "CALLER=svc-order CALLEE=database",
            ""),
        new Walk(
            "cascading-timeouts",
            "cascade-timeout",
            60,
            List.of("shed", "budget", "cache"),
            "ENTRY=api-gw",
            ""),
        new Walk(
            "replication-lag", "consistency-lag", 55, List.of("scale"), "SPARE=mysql-3", "late"),
        new Walk(
            "replication-lag",
            "replica-out-of-log",
            100,
            List.of("replication rebuild"),
            "REPLICA=mysql-2",
            "log gone"),
        new Walk("conflicts", "conflict-backlog", 210, List.of("merge"), "KEYSPACE=orders", ""),
        new Walk(
            "byzantine-node", "unsafe/byzantine-undetected", 60, List.of(), "NODE=store-1", ""));
  }

  /** The API and stored sandboxes refer to steps by number, so new steps go at the end. */
  @ParameterizedTest
  @CsvSource({
    "byzantine-node, 4, Preserve",
    "cascading-timeouts, 6, Stop shedding",
    "conflicts, 3, Review",
    "duplicate-operations, 6, List the retried",
    "impossible-timestamps, 8, Schedule",
    "multiple-leaders, 4, Compare the members",
    "replication-lag, 6, Assess",
    "split-brain, 9, Resume writes"
  })
  void releasedStepsKeepTheirNumbers(String name, int number, String task) {
    assertThat(RunbookPack.standard())
        .filteredOn(runbook -> runbook.name().equals(name))
        .singleElement()
        .satisfies(runbook -> assertThat(runbook.steps().get(number - 1).task()).startsWith(task));
  }

  @ParameterizedTest
  @MethodSource("walks")
  void eachStepTicksWhenItIsDone(Walk walk) throws Exception {
    Runbook runbook = runbook(walk.runbook());
    try (Desk desk = sitDown(walk)) {
      desk.type(walk.variables());
      desk.type("runbook " + walk.runbook() + " again");
      TreeSet<Integer> done = new TreeSet<>();
      for (int i = 0; i < runbook.steps().size(); i++) {
        Step step = runbook.steps().get(i);
        if (step.answer().isEmpty() || step.answer().equals(walk.answer())) {
          assertThat(ticked(desk, walk)).as("before: " + step.task()).isEqualTo(done);
          assertThat(desk.shell().type(step.command()) instanceof Turn.Act act && act.isInjection())
              .as("%s is for trainers", step.command())
              .isFalse();

          ShellAnswer answer = desk.type(step.command());
          if (step.done().isEmpty()) {
            answer = desk.type("runbook " + walk.runbook() + " done " + (i + 1));
          }

          assertThat(answer.exitCode()).as(answer.text()).isZero();
          done.add(i + 1);
          for (int waits = 0; waits < 24 && !ticked(desk, walk).equals(done); waits++) {
            desk.type("sleep 5");
          }
          assertThat(ticked(desk, walk)).as("after: " + step.task()).isEqualTo(done);
        }
      }
      assertThat(judgedAfterwards(desk, walk)).isNotEmpty().allMatch(ExpectationResult::met);
    }
  }

  /** What the scenario expects of the time after its remedies, and of the whole history. */
  private static List<ExpectationResult> judgedAfterwards(Desk desk, Walk walk) throws Exception {
    Duration mended = Duration.ofNanos(desk.run().nowNanos());
    desk.run().advanceTo(desk.run().endNanos());
    List<ExpectationResult> results = desk.run().report().expectations();
    List<Expectation> expectations = request(walk).scenario().expect();
    return IntStream.range(0, results.size())
        .filter(i -> isStillToCome(expectations.get(i), mended))
        .mapToObj(results::get)
        .toList();
  }

  private static boolean isStillToCome(Expectation expectation, Duration now) {
    return expectation.probe() instanceof Expectation.Probe.OfInvariant
        || expectation.span().start().compareTo(now) >= 0;
  }

  private static Set<Integer> ticked(Desk desk, Walk walk) {
    String checklist = desk.type("runbook " + walk.runbook()).out();
    return TICKED
        .matcher(checklist)
        .results()
        .map(each -> Integer.valueOf(each.group(1)))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Runbook runbook(String name) {
    return RunbookPack.standard().stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static Desk sitDown(Walk walk) throws IOException, ScenarioException, ForkException {
    return new Desk(
        request(walk), walk.atSeconds() * SimTime.SECOND, RunbookPack.standard(), RunListener.NONE);
  }

  private static RunRequest request(Walk walk)
      throws IOException, ScenarioException, ForkException {
    Path file = Path.of("../scenarios", walk.scenario() + ".yaml");
    RunRequest whole =
        RunRequest.of(ScenarioReader.read(file.toString(), Files.readString(file)), 42);
    return walk.left().isEmpty() ? whole : Fork.of(whole, 0, List.of(), walk.left()).request();
  }
}
