package dev.skew.rehearse.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.runbook.Step;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.tune.PlannedScenarios;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.Plans;
import dev.skew.rehearse.whatif.Fork;
import dev.skew.rehearse.whatif.ForkException;
import dev.skew.testkit.Checkout;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Follows each runbook in a scenario that needs it, without the scenario's own remediation. Each
 * step is checked off exactly when it is done, and the cluster recovers.
 */
class BuiltInRunbooksIT {

  private static final Pattern TICKED = Pattern.compile("(?m)^\\[x] +(\\d+) ");

  /**
   * A runbook and the scenario to follow it in.
   *
   * @param atSeconds when the responder starts
   * @param removedSteps the scenario's own remediation steps, which are removed
   * @param variables that the runbook's commands need
   * @param answer the branch to take; empty if the runbook has none
   */
  private record Walkthrough(
      String runbook,
      String scenario,
      int atSeconds,
      List<String> removedSteps,
      String variables,
      String answer) {

    @Override
    public String toString() {
      return runbook + " in " + scenario;
    }
  }

  static List<Walkthrough> walks() {
    return List.of(
        new Walkthrough(
            "split-brain",
            "split-brain-runbook",
            100,
            List.of("freeze", "promote", "replay", "rejoin", "resume"),
            "MAJORITY=etcd-0,etcd-1,etcd-2 MINORITY=etcd-3,etcd-4 OTHER=etcd-3",
            "clear"),
        new Walkthrough(
            "multiple-leaders", "multiple-leaders", 80, List.of("step-down"), "POD=etcd-0", ""),
        new Walkthrough(
            "impossible-timestamps",
            "impossible-timestamps",
            80,
            List.of("exclude", "remedy"),
            "NODE=store-3",
            "last-write-wins"),
        new Walkthrough(
            "duplicate-operations",
            "duplicate-operations",
            35,
            List.of("keys", "breakers", "timeouts"),
            "CALLER=svc-order CALLEE=database",
            ""),
        new Walkthrough(
            "cascading-timeouts",
            "cascade-timeout",
            60,
            List.of("shed", "budget", "cache"),
            "ENTRY=api-gw",
            ""),
        new Walkthrough(
            "replication-lag", "consistency-lag", 55, List.of("scale"), "SPARE=mysql-3", "late"),
        new Walkthrough(
            "replication-lag",
            "replica-out-of-log",
            100,
            List.of("replication rebuild"),
            "REPLICA=mysql-2",
            "log gone"),
        new Walkthrough(
            "conflicts", "conflict-backlog", 210, List.of("merge"), "KEYSPACE=orders", ""),
        new Walkthrough(
            "byzantine-node", "unsafe/byzantine-undetected", 60, List.of(), "NODE=store-1", ""),
        new Walkthrough(
            "poison-message",
            "services/poison-message",
            240,
            List.of("node restart", "service skip"),
            "QUEUE=emails CONSUMER=mailer PARTITION=$(promql 'topk(1, queue_messages)' | grep -oP 'partition=.\\K[0-9]')",
            "one message"),
        new Walkthrough(
            "cache-stampede",
            "services/cache-stampede",
            170,
            List.of("service admit"),
            "ENTRY=web SHARE=15%",
            "cold without room"));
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
  void eachStepTicksWhenItIsDone(Walkthrough walkthrough) throws Exception {
    try (SingleUserShell session = openShell(walkthrough)) {
      follow(walkthrough, session, 36);
      assertThat(resultsAfterRepair(session, walkthrough))
          .isNotEmpty()
          .allMatch(ExpectationResult::met);
    }
  }

  /** The last step of each of these runbooks checks the recovery. */
  @Tag("soak")
  @ParameterizedTest
  @CsvSource({
    "bad-change, release --service web --version v2.2.0 --fail 30%, SERVICE=web, latest revision",
    "bad-change, configure --service orders --set MODE=new --slow 50, SERVICE=orders, latest revision",
    "pool-exhaustion, release --service web --version v2.2.0 --leak-connections 20%, SERVICE=web REVISION=1, new revision",
    "pool-exhaustion, pool-leak --service web, SERVICE=web, leak",
    "poison-message, release --service mailer --version v2.2.0 --fail 100%, CONSUMER=mailer, new revision",
    "ingress-certificate, certificate --service gateway --expires-in 0s, INGRESS=gateway, expired or expiring",
    "dependency-outage, configure --service orders --set KEY=old --wrong credential --dependency payments, CALLER=orders, new revision",
    "dependency-outage, rate-limit --service payments --to 0.5/s, CALLER=orders DEPENDENCY=payments ERROR=429, no change"
  })
  void anApplicationRecovers(String runbook, String fault, String variables, String answer)
      throws Exception {
    String scenario =
        "name: application\nduration: 1h\ntimeline: [{ at: 1m, fault: chaos service %s }]\n%s"
            .formatted(
                fault, PlannedScenarios.topology(Plans.about(PlannedSystem.Subject.APPLICATION)));
    RunRequest request = RunRequest.of(ScenarioReader.read("application", scenario), 42);
    try (SingleUserShell session =
        new SingleUserShell(
            request, 480 * SimTime.SECOND, RunbookPack.standard(), RunListener.NONE)) {
      assertThat(session.type("runbook").out()).contains("! " + runbook);
      follow(new Walkthrough(runbook, "", 480, List.of(), variables, answer), session, 360);
    }
  }

  /** The runbooks that no drill of the course covers. */
  @Tag("soak")
  @ParameterizedTest
  @CsvSource({
    "postgres-connections, postgres connection-leak, NODE=postgres-0 ROLE=reports, most are idle",
    "postgres-vacuum, postgres prepared-transaction --age 900000000, GID=batch-1, prepared transaction",
    "postgres-standby, node crash --kind kill --nodes postgres-1, NODE=postgres-1, missing and stopped",
    "postgres-standby, postgres set --name recovery_min_apply_delay --value 1h --nodes postgres-1 && chaos postgres reload --nodes postgres-1, NODE=postgres-1, missing but running"
  })
  void aPostgresClusterRecovers(String runbook, String fault, String variables, String answer)
      throws Exception {
    String scenario =
        """
        name: postgres
        duration: 1h
        topology: { nodes: [{ role: postgres, count: 3 }, { role: etcd, count: 3 }, { role: client }] }
        workloads: [{ name: orders, target: postgres, open: { rate: 1/s }, mix: { write: 1 } }]
        timeline: [{ at: 20s, fault: chaos %s }]
        """
            .formatted(fault);
    RunRequest request = RunRequest.of(ScenarioReader.read("postgres", scenario), 42);
    try (SingleUserShell session =
        new SingleUserShell(
            request, 180 * SimTime.SECOND, RunbookPack.standard(), RunListener.NONE)) {
      assertThat(session.type("runbook").out()).contains("! postgres-");
      follow(
          new Walkthrough(runbook, "", 180, List.of(), "PRIMARY=postgres-0 " + variables, answer),
          session,
          12);
      assertThat(session.type("sleep 60; runbook").out()).doesNotContain("! postgres-");
    }
  }

  /** Waits for each step up to a number of times 5 seconds. */
  private static void follow(Walkthrough walkthrough, SingleUserShell session, int maxWaits) {
    Runbook runbook = runbook(walkthrough.runbook());
    session.type(walkthrough.variables());
    session.type("runbook " + walkthrough.runbook() + " again");
    TreeSet<Integer> done = new TreeSet<>();
    for (int i = 0; i < runbook.steps().size(); i++) {
      Step step = runbook.steps().get(i);
      if (step.answer().isEmpty() || step.answer().equals(walkthrough.answer())) {
        assertThat(ticked(session, walkthrough)).as("before: " + step.task()).isEqualTo(done);
        assertThat(
                session.shell().type(step.command()) instanceof Turn.Act act && act.isInjection())
            .as("%s is for trainers", step.command())
            .isFalse();

        ShellAnswer answer = session.type(step.command());
        if (step.done().isEmpty()) {
          answer = session.type("runbook " + walkthrough.runbook() + " done " + (i + 1));
        }

        assertThat(answer.exitCode()).as(answer.text()).isZero();
        done.add(i + 1);
        for (int waits = 0;
            waits < maxWaits && !ticked(session, walkthrough).equals(done);
            waits++) {
          session.type("sleep 5");
        }
        assertThat(ticked(session, walkthrough)).as("after: " + step.task()).isEqualTo(done);
      }
    }
  }

  /** The results of the invariants and of the expectations that start after the repair. */
  private static List<ExpectationResult> resultsAfterRepair(
      SingleUserShell session, Walkthrough walkthrough) throws Exception {
    Duration repairedAt = Duration.ofNanos(session.run().nowNanos());
    session.run().advanceTo(session.run().endNanos());
    List<ExpectationResult> results = session.run().report().expectations();
    List<Expectation> expectations = request(walkthrough).scenario().expect();
    return IntStream.range(0, results.size())
        .filter(i -> appliesAfter(expectations.get(i), repairedAt))
        .mapToObj(results::get)
        .toList();
  }

  private static boolean appliesAfter(Expectation expectation, Duration now) {
    return expectation.probe() instanceof Expectation.Probe.OfInvariant
        || expectation.span().start().compareTo(now) >= 0;
  }

  private static Set<Integer> ticked(SingleUserShell session, Walkthrough walkthrough) {
    String checklist = session.type("runbook " + walkthrough.runbook()).out();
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

  private static SingleUserShell openShell(Walkthrough walkthrough)
      throws IOException, ScenarioException, ForkException {
    return new SingleUserShell(
        request(walkthrough),
        walkthrough.atSeconds() * SimTime.SECOND,
        RunbookPack.standard(),
        RunListener.NONE);
  }

  private static RunRequest request(Walkthrough walkthrough)
      throws IOException, ScenarioException, ForkException {
    Path file = Checkout.path("scenarios", walkthrough.scenario() + ".yaml");
    RunRequest original =
        RunRequest.of(ScenarioReader.read(file.toString(), Files.readString(file)), 42);
    return walkthrough.removedSteps().isEmpty()
        ? original
        : Fork.of(original, 0, List.of(), walkthrough.removedSteps()).request();
  }
}
