package dev.skew.observe.alert;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSelection;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Overlays the output of rules on a read-only source, such as a finished run or test input. A
 * written series hides an underlying one with the same labels.
 */
public final class RuleOutputOverlay implements SeriesSource, SampleAppender {

  private final SeriesSource underlying;
  private final Map<String, Map<Labels, Written>> writtenByName = new TreeMap<>();

  public RuleOutputOverlay(SeriesSource underlying) {
    this.underlying = underlying;
  }

  @Override
  public void append(Labels series, long atMillis, double value) {
    Samples samples =
        writtenByName
            .computeIfAbsent(series.metric(), name -> new LinkedHashMap<>())
            .computeIfAbsent(series, key -> new Written(key, new Samples()))
            .samples;
    if (samples.isEmpty() || samples.millisAt(samples.size() - 1) < atMillis) {
      samples.add(atMillis, value);
    }
  }

  @Override
  public List<Series> select(List<LabelMatcher> matchers, long fromMillis, long toMillis) {
    Map<Labels, Series> selected = new TreeMap<>();
    underlying
        .select(matchers, fromMillis, toMillis)
        .forEach(each -> selected.put(each.labels(), each));
    SeriesSelection.of(writtenByName, matchers).forEach(each -> selected.put(each.labels, each));
    return new ArrayList<>(selected.values());
  }

  private record Written(Labels labels, Samples samples) implements Series {

    @Override
    public void read(long fromMillis, long toMillis, Samples into) {
      int end = samples.countUpTo(toMillis);
      for (int i = samples.countUpTo(fromMillis - 1); i < end; i++) {
        into.add(samples.millisAt(i), samples.valueAt(i));
      }
    }
  }
}
