package dev.skew.system.etcd.fidelity;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.system.etcd.fidelity.Statistics.Quantiles;
import java.io.IOException;

/**
 * Formats the report as a JSON array with one object per metric and experiment. An undefined
 * number, such as the test of a single value, is null; the first object also has the {@code
 * behaviours} list.
 */
final class FidelityJson {

  private FidelityJson() {}

  static String of(FidelityReport report) {
    return JsonText.of(json -> writeAll(json, report)) + "\n";
  }

  private static void writeAll(JsonGenerator json, FidelityReport report) throws IOException {
    json.useDefaultPrettyPrinter();
    json.writeStartArray();
    for (int i = 0; i < report.comparisons().size(); i++) {
      json.writeStartObject();
      write(json, report.comparisons().get(i));
      if (i == 0) {
        JsonText.objects(json, "behaviours", report.behaviors(), FidelityJson::writeBehavior);
      }
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void write(JsonGenerator json, Comparison comparison) throws IOException {
    json.writeStringField("experiment", comparison.experiment().name());
    json.writeStringField("metric", comparison.metric());
    json.writeStringField("unit", comparison.unit().label());
    json.writeNumberField("n", comparison.n());
    writeQuantiles(json, "recorded", comparison.recorded());
    writeQuantiles(json, "simulated", comparison.simulated());
    writeNumber(json, "ks", comparison.test().distance());
    writeNumber(json, "p", comparison.pValue());
    writeNumber(json, "pOfIndependentValues", comparison.test().pValue());
    json.writeNumberField("simulatedN", comparison.simulatedN());
    json.writeBooleanField("pass", comparison.passes());
    JsonText.strings(json, "columns", comparison.experiment().recorded().columns());
  }

  private static void writeQuantiles(JsonGenerator json, String name, Quantiles quantiles)
      throws IOException {
    json.writeObjectFieldStart(name);
    writeNumber(json, "p50", quantiles.p50());
    writeNumber(json, "p90", quantiles.p90());
    writeNumber(json, "p99", quantiles.p99());
    json.writeEndObject();
  }

  private static void writeNumber(JsonGenerator json, String name, double value)
      throws IOException {
    if (Double.isFinite(value)) {
      json.writeNumberField(name, value);
    } else {
      json.writeNullField(name);
    }
  }

  private static void writeBehavior(JsonGenerator json, BehaviorResult behavior)
      throws IOException {
    json.writeNumberField("number", behavior.number());
    json.writeStringField("what", behavior.description());
    json.writeBooleanField("happened", behavior.reproduced());
    json.writeStringField("evidence", behavior.evidence());
  }
}
