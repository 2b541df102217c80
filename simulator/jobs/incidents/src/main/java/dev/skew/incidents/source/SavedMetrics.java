package dev.skew.incidents.source;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.exposition.PartialResponse;
import dev.skew.observe.exposition.QueryJson;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.telemetry.Samples;
import dev.skew.rehearse.incident.metrics.RecordedMetrics;
import dev.skew.runs.input.BadInputException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/**
 * Keeps downloaded metrics as a file, so that an incident outlasts the retention of their server.
 */
public final class SavedMetrics {

  private SavedMetrics() {}

  /** A gzipped response of the query API, which is marked as partial if the metrics are. */
  public static NamedFile of(String name, RecordedMetrics metrics) {
    List<PromqlResult.Points> series = new ArrayList<>();
    for (var each : metrics.series().select(List.of(), metrics.fromMillis(), metrics.toMillis())) {
      Samples samples = new Samples();
      each.read(metrics.fromMillis(), metrics.toMillis(), samples);
      series.add(new PromqlResult.Points(each.labels(), samples));
    }
    if (series.isEmpty()) {
      throw new BadInputException(
          name + ": has no metrics that Skew analyzes in this period; check from, to and match");
    }
    JsonObject.Fields response =
        json ->
            json.put("status", "success")
                .put(PartialResponse.WARNINGS, metrics.partial())
                .put("data", QueryJson.of(new PromqlResult.Matrix(series)));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream compressed = new GZIPOutputStream(bytes)) {
      JsonText.write(compressed, response, /* isIndented= */ false);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new NamedFile(name, null, Base64.getEncoder().encodeToString(bytes.toByteArray()));
  }
}
