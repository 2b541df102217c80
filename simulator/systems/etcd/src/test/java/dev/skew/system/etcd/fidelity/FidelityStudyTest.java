package dev.skew.system.etcd.fidelity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.system.etcd.fidelity.Experiment.SeriesBuilder;
import dev.skew.system.etcd.fidelity.Statistics.KolmogorovSmirnov;
import dev.skew.system.etcd.fidelity.Statistics.Quantiles;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FidelityStudyTest {

  private static final String RECORDING =
      """
      experiment,run,metric,value_ms,status
      move_leader_5ms,0,rpc,101,200
      move_leader_5ms,1,rpc,102,200
      move_leader_5ms,2,rpc,103,200
      """;

  @Test
  void matchingSimulationPasses() {
    FidelityReport report = study(1, 100, 4).run(recordings());

    assertThat(report.comparisons()).hasSize(1);
    Comparison rpc = report.comparisons().get(0);
    assertThat(rpc.n()).isEqualTo(3);
    assertThat(rpc.simulatedN()).isEqualTo(100);
    assertThat(rpc.passes()).isTrue();
  }

  @Test
  void aSimulationThatIsFarOffFails() {
    FidelityReport report = study(1, 100, 60).run(recordings());

    assertThat(report.comparisons().get(0).passes()).isFalse();
    assertThat(report.toText()).contains("OFF").contains("0 of 1 metrics within bounds");
    assertThat(report.passes()).isFalse();
  }

  @Test
  void studyToleratesAFewFailedComparisonsAmongMany() {
    assertThat(rows(49, 4, 0.04).passes()).isTrue();
    assertThat(rows(49, 6, 0.04).passes()).isFalse();
    assertThat(rows(49, 1, 0.0001).passes()).isFalse();
    assertThat(rows(1, 1, 0.04).passes()).isFalse();
  }

  /** A report in which {@code failed} of the {@code tested} rows have the given p-value. */
  private static FidelityReport rows(int tested, int failed, double pValue) {
    Experiment experiment = recordings().experiments().get(0);
    return new FidelityReport(
        IntStream.range(0, tested)
            .mapToObj(
                i ->
                    new Comparison(
                        experiment,
                        "metric-" + i,
                        Series.Unit.MILLIS,
                        20,
                        20,
                        new Quantiles(1, 2, 3),
                        new Quantiles(2, 3, 4),
                        new KolmogorovSmirnov(0.4, 0.5),
                        i < failed ? pValue : 0.5))
            .toList(),
        List.of());
  }

  @Test
  void threadsDoNotChangeTheReport() {
    assertThat(study(3, 50, 4).run(recordings()).toJson())
        .isEqualTo(study(1, 50, 4).run(recordings()).toJson());
  }

  @Test
  void jsonHasTheDocumentedKeys() throws IOException {
    JsonNode root = new ObjectMapper().readTree(study(1, 1, 4).run(recordings()).toJson());

    assertThat(root.isArray()).isTrue();
    JsonNode rpc = root.get(0);
    assertThat(rpc.get("experiment").asText()).isEqualTo("move_leader_5ms");
    assertThat(rpc.get("metric").asText()).isEqualTo("rpc");
    assertThat(rpc.get("n").asInt()).isEqualTo(3);
    assertThat(rpc.get("recorded").get("p90").asDouble()).isEqualTo(103);
    assertThat(rpc.get("simulated").get("p50").isNumber()).isTrue();
    assertThat(rpc.get("ks").isNumber()).isTrue();
    assertThat(rpc.get("p").isNumber()).isTrue();
    assertThat(rpc.get("behaviours").isArray()).isTrue();
  }

  private static RecordingSet recordings() {
    return RecordingSet.parse(Map.of("G_move_leader.csv", RECORDING), new RecordingProblems());
  }

  /** A study whose transfers take 100 ms plus up to {@code spreadMillis}. */
  private static FidelityStudy study(int jobs, int seeds, double spreadMillis) {
    BiFunction<Experiment, Seed, Observations> runner =
        (experiment, seed) -> {
          SeriesBuilder series = new SeriesBuilder();
          RandomSource random = seed.fork("test", "rpc").random();
          series.add("rpc", Series.Unit.MILLIS, 100 + spreadMillis * random.nextDouble());
          return new Observations(series.build(), 1);
        };
    return new FidelityStudy(runner, seeds, jobs, name -> {});
  }
}
