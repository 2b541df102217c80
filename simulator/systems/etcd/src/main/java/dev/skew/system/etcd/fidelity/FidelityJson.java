package dev.skew.system.etcd.fidelity;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.system.etcd.fidelity.Statistics.Quantiles;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Formats the report as a JSON array with one object per metric and experiment. An undefined
 * number, such as the test of a single value, is null; the first object also has the {@code
 * behaviours} list.
 */
final class FidelityJson {

  private FidelityJson() {}

  static String of(FidelityReport report) {
    List<Comparison> all = report.comparisons();
    return JsonText.indented(
        IntStream.range(0, all.size())
            .<JsonObject.Fields>mapToObj(
                i ->
                    json -> {
                      write(json, all.get(i));
                      if (i == 0) {
                        json.putObjects(
                            "behaviours", report.behaviors(), FidelityJson::writeBehavior);
                      }
                    }));
  }

  private static void write(JsonObject json, Comparison comparison) {
    json.put("experiment", comparison.experiment().name())
        .put("metric", comparison.metric())
        .put("unit", comparison.unit().label())
        .put("n", comparison.n());
    writeQuantiles(json.putObject("recorded"), comparison.recorded());
    writeQuantiles(json.putObject("simulated"), comparison.simulated());
    json.putFinite("ks", comparison.test().distance())
        .putFinite("p", comparison.pValue())
        .putFinite("pOfIndependentValues", comparison.test().pValue())
        .put("simulatedVersion", RecordingSet.ETCD_VERSION)
        .put("simulatedN", comparison.simulatedN())
        .put("pass", comparison.passes())
        .put("columns", comparison.experiment().recorded().columns());
  }

  private static void writeQuantiles(JsonObject json, Quantiles quantiles) {
    json.putFinite("p50", quantiles.p50())
        .putFinite("p90", quantiles.p90())
        .putFinite("p99", quantiles.p99());
  }

  private static void writeBehavior(JsonObject json, BehaviorResult behavior) {
    json.put("number", behavior.number())
        .put("what", behavior.description())
        .put("happened", behavior.reproduced())
        .put("evidence", behavior.evidence());
  }
}
