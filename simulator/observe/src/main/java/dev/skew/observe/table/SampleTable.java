package dev.skew.observe.table;

import static dev.skew.observe.table.TableSchema.real;
import static dev.skew.observe.table.TableSchema.text;
import static dev.skew.observe.table.TableSchema.time;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.List;

/** All samples of a monitoring system as a table, ordered by series. */
public record SampleTable(SeriesSource source) implements Table {

  private static final TableSchema SCHEMA =
      TableSchema.of(
          "samples",
          "Scraped and recorded metrics, one row per sample.",
          text("metric", "metric name"),
          text("labels", "labels other than the name, as a JSON object"),
          time("timestamp", "scrape or rule evaluation time"),
          real("value", "sample value; NULL for a staleness marker"));

  @Override
  public TableSchema schema() {
    return SCHEMA;
  }

  /** Retention is applied by the source, not by this table. */
  @Override
  public long dropped() {
    return 0;
  }

  @Override
  public void writeTo(RowSink sink) {
    Samples samples = new Samples();
    for (Series series : source.select(List.of(), Long.MIN_VALUE, Long.MAX_VALUE)) {
      String metric = series.labels().metric();
      String labels = JsonText.of(series.labels().withoutName().toMap());
      samples.clear();
      series.read(Long.MIN_VALUE, Long.MAX_VALUE, samples);
      for (int i = 0; i < samples.size(); i++) {
        sink.text(metric).text(labels).time(samples.millisAt(i) * SimTime.MILLISECOND);
        if (Samples.isStale(samples.valueAt(i))) {
          sink.none();
        } else {
          sink.real(samples.valueAt(i));
        }
        sink.endRow();
      }
    }
  }
}
