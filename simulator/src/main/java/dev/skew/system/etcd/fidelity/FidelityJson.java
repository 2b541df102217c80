package dev.skew.system.etcd.fidelity;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.system.etcd.fidelity.Statistics.Quantiles;
import java.io.IOException;

/**
 * The report for programs: an array with an object for each metric of each experiment. A number
 * that does not exist, such as a test of one value, is null. Behaviours stand with the first metric
 * of the first experiment under {@code behaviours}.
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
        JsonText.objects(json, "behaviours", report.behaviours(), FidelityJson::writeBehaviour);
      }
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void write(JsonGenerator json, Comparison one) throws IOException {
    json.writeStringField("experiment", one.experiment().name());
    json.writeStringField("metric", one.metric());
    json.writeStringField("unit", one.unit().label());
    json.writeNumberField("n", one.n());
    writeQuantiles(json, "recorded", one.recorded());
    writeQuantiles(json, "simulated", one.simulated());
    writeNumber(json, "ks", one.test().distance());
    writeNumber(json, "p", one.pValue());
    writeNumber(json, "pOfIndependentValues", one.test().pValue());
    json.writeNumberField("simulatedN", one.simulatedN());
    json.writeBooleanField("pass", one.passes());
    JsonText.strings(json, "columns", one.experiment().recorded().columns());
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

  private static void writeBehaviour(JsonGenerator json, Behaviour behaviour) throws IOException {
    json.writeNumberField("number", behaviour.number());
    json.writeStringField("what", behaviour.what());
    json.writeBooleanField("happened", behaviour.happened());
    json.writeStringField("evidence", behaviour.evidence());
  }
}
