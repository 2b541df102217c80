package dev.skew.rehearse.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.testkit.Soak;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A sampled run shows the harm of the full traffic, or warns that it cannot. */
class SampledBottlenecksIT {

  private static final double TOLERANCE = 0.05;
  private static final int SEEDS = 16;
  private static final int FIRST_SYSTEM = Integer.getInteger("skew.seed", 201);
  private static final int SYSTEMS = Soak.ENABLED ? 20 : 1;

  /** Three connections serve at most 300 of the 400 requests per second. */
  private static final String POOLER =
      """
      name: pool
      duration: 2m
      topology: {nodes: [{role: service, service: api}, {role: postgres}]}
      postgres: {pgbouncer: {enabled: true, poolSize: 3}}
      services:
        graph: [{name: api, endpoints: [{name: POST /items, calls: [postgres]}]}]
        edges: [{from: api, to: postgres, timeout: 2s, retry: {attempts: 0}, pool: {size: 16, wait: 200ms}}]
      workloads: [{name: u, target: services, open: {rate: 400/s, sample: 50/s}}]
      timeline: [{at: 10s, fault: chaos postgres bad-plan --takes 10ms}]
      """;

  /** The requests during the fault, and the report of the run. */
  private record Result(RequestCounts.Count requests, Report report) {
    double failed() {
      return (double) requests.failed() / requests.total();
    }

    double harmed() {
      return requests.badShare();
    }

    double distanceTo(Result other) {
      return Math.max(Math.abs(failed() - other.failed()), Math.abs(harmed() - other.harmed()));
    }
  }

  static Stream<Arguments> systems() {
    return Stream.of(RandomBottleneck.Resource.values())
        .flatMap(
            resource ->
                IntStream.range(FIRST_SYSTEM, FIRST_SYSTEM + SYSTEMS)
                    .mapToObj(number -> Arguments.of(resource, number)));
  }

  @ParameterizedTest
  @MethodSource("systems")
  void aSampleAgreesWithTheFullTrafficOrWarns(RandomBottleneck.Resource resource, int number) {
    RandomBottleneck system = new RandomBottleneck(resource, number);
    String underModel4 = "model: 4\n" + system.sampled();

    Result full = run(system.full(), 1);
    Result sampled = run(system.sampled(), 1);
    Result frozen = run(underModel4, 1);

    if (Soak.ENABLED) { // the figures of docs/fidelity.md
      System.out.printf(
          "%s %d: harm %.3f, sample off by %.3f, under model 4 by %.3f with %d warnings%n",
          resource,
          number,
          full.harmed(),
          sampled.distanceTo(full),
          frozen.distanceTo(full),
          frozen.report().warnings().size());
    }
    assertThat(sampled.report().warnings()).isEmpty();
    if (sampled.distanceTo(full) > TOLERANCE) {
      assertAgreementOverSeeds(system.full(), system.sampled());
    }
    // Under model 4, work on a machine needs no CPU, so its full run can differ too.
    String fullUnderModel4 = "model: 4\n" + system.full();
    if (frozen.distanceTo(full) > TOLERANCE
        && frozen.report().warnings().isEmpty()
        && frozen.distanceTo(run(fullUnderModel4, 1)) > TOLERANCE) {
      assertAgreementOverSeeds(fullUnderModel4, underModel4);
    }
  }

  @Test
  void aSaturatedPoolerFailsAQuarterOfTheRequests() {
    Result result = run(POOLER, 1);

    assertThat(result.failed()).isCloseTo(0.27, within(0.03));
    assertThat(result.requests().total()).as("the counted sample").isBetween(2_800L, 3_200L);
    assertThat(result.report().measures().getOrDefault("goodput", 0).doubleValue())
        .isCloseTo(295, within(15.0));
    assertThat(result.report().warnings()).isEmpty();
  }

  /** Late packets hold up those behind them, and the full traffic has many more behind them. */
  @Test
  void jitterInTheSettingsOfALinkHarmsASampleLikeTheFullTraffic() {
    String sampled =
        """
        name: jitter
        duration: 85s
        topology: {nodes: [{role: service, service: api}]}
        links: {default: {latency: {mean: 100ms, jitter: 60ms, distribution: normal}}}
        services: {graph: [{name: api, concurrency: 1000}]}
        workloads:
          - {name: u, target: services, open: {rate: 200/s, sample: 5/s}, requests: {timeout: 350ms}}
        """;
    String full = sampled.replace(", sample: 5/s", "");
    Result frozen = run("model: 4\n" + sampled, 1);

    // Between half and all of the requests fail, depending on the seed.
    assertThat(run(full, 1).failed()).isGreaterThan(0.5);
    assertThat(run(sampled, 1).failed()).isGreaterThan(0.5);
    if (Soak.ENABLED) {
      assertAgreementOverSeeds(full, sampled);
    }
    assertThat(frozen.failed()).isLessThan(0.1);
    assertThat(frozen.report().warnings()).anyMatch(warning -> warning.contains("the link from"));
  }

  @Test
  void model4NamesTheLimitThatItsSampleHides() {
    assertThat(run("model: 4\n" + POOLER, 1).report().warnings())
        .singleElement()
        .asString()
        .contains("PgBouncer's pool on postgres-0", "use model " + Model.DEFAULT.number());
  }

  @Test
  void model4KeepsToTheSampleWhileItsWorkloadIsStopped() {
    String scenario =
        """
        name: stop
        model: 4
        duration: 90s
        topology: {nodes: [{role: service, service: api}]}
        services: {graph: [{name: api, concurrency: 2, work: 20ms}]}
        workloads: [{name: u, target: services, start: 10s, stop: 40s, open: {rate: 200/s, sample: 10/s}}]
        timeline: [{at: 3s, fault: chaos service overload --service api --rate 300/s}]
        """;

    assertThat(run(scenario, 1).report().traceHash())
        .as("the hash of 1.0.0")
        .isEqualTo("7f17a16f8bf744c7");
  }

  @Test
  void aRateAboveFullUpToKeepsTheSampleAndWarns() {
    String capped = POOLER.replace("sample: 50/s", "sample: 50/s, fullUpTo: 399/s");

    assertThat(run(capped, 1).report().warnings())
        .singleElement()
        .asString()
        .contains("PgBouncer's pool on postgres-0", "Set fullUpTo");
  }

  @Test
  void aSurgeCountsTowardsFullUpTo() {
    String surge =
        POOLER.replace(
            "--takes 10ms}", "--takes 10ms}, {at: 20s, fault: chaos workload --factor 6}");

    assertThat(run(surge, 1).report().warnings()).hasSize(1);
  }

  @Test
  void aSystemWithSpareCapacityCostsOnlyItsSample() {
    String healthy =
        POOLER.replace("--takes 10ms", "--takes 1ms").replace("name: u,", "name: u, start: 5s,");

    Report current = run(healthy, 1).report();
    Report frozen = run("model: 4\n" + healthy, 1).report();

    assertThat(current.events()).isEqualTo(frozen.events());
    assertThat(frozen.warnings()).isEmpty();
  }

  @Test
  void workloadsWithUnequalSamplesAreReported() {
    String mixed =
        POOLER
            .replace("--takes 10ms", "--takes 1ms")
            .replace(
                "workloads: [", "workloads: [{name: rare, target: services, open: {rate: 5/s}}, ");

    assertThat(run(mixed, 1).report().warnings())
        .singleElement()
        .asString()
        .contains("same ratio of rate to sample");
  }

  /**
   * At a tipping point, two full runs also differ by more than the tolerance. The mean of the
   * sampled runs must then lie among the full runs, or within the tolerance of their mean.
   */
  private static void assertAgreementOverSeeds(String full, String sampled) {
    List<Result> fullRuns = runSeeds(full);
    List<Result> sampledRuns = runSeeds(sampled);
    for (ToDoubleFunction<Result> share :
        List.<ToDoubleFunction<Result>>of(Result::failed, Result::harmed)) {
      DoubleSummaryStatistics expected = fullRuns.stream().mapToDouble(share).summaryStatistics();
      double mean = sampledRuns.stream().mapToDouble(share).average().orElseThrow();
      System.out.printf(
          "  full runs %.3f to %.3f, mean %.3f; sampled mean %.3f%n",
          expected.getMin(), expected.getMax(), expected.getAverage(), mean);
      assertThat(mean)
          .as("%s", sampled)
          .isBetween(
              Math.min(expected.getMin(), expected.getAverage() - TOLERANCE),
              Math.max(expected.getMax(), expected.getAverage() + TOLERANCE));
    }
  }

  private static List<Result> runSeeds(String scenario) {
    return IntStream.rangeClosed(1, SEEDS).mapToObj(seed -> run(scenario, seed)).toList();
  }

  private static Result run(String scenario, long seed) {
    RequestCounts counts = new RequestCounts(1_000);
    RunListener listener =
        new RunListener() {
          @Override
          public List<Onlooker> onlookers(Cluster cluster) {
            cluster.observeCompletions(counts::onCompleted);
            return List.of();
          }
        };
    try (Run run = Run.begin(RunRequest.of(TestScenarios.read(scenario), seed), listener)) {
      run.advanceTo(run.endNanos());
      long fromMillis = RandomBottleneck.FAULT_SECOND * 1_000L;
      long untilMillis = fromMillis + RandomBottleneck.FAULT_SECONDS * 1_000L;
      return new Result(counts.between(fromMillis, untilMillis), run.report());
    }
  }
}
