package dev.skew.rehearse.monitor;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads a generated list of series. Each line has a job, a metric and its labels. A label lists its
 * values, separated by commas. Spaces and commas in values are percent-encoded.
 */
public final class SeriesListing {
  private SeriesListing() {}

  /** The series of a resource next to a class, by job. */
  public static Map<String, List<Labels>> read(Class<?> owner, String resource) {
    Map<String, List<Labels>> series = new TreeMap<>();
    for (String line : BundledText.lines(owner, resource)) {
      String[] words = line.split(" ", -1);
      series.computeIfAbsent(words[0], job -> new ArrayList<>()).addAll(expand(words));
    }
    return series;
  }

  private static List<Labels> expand(String[] words) {
    List<Labels> series = List.of(Labels.of(Labels.NAME, words[1]));
    for (int i = 2; i < words.length; i++) {
      String[] label = words[i].split("=", 2);
      series =
          series.stream()
              .flatMap(
                  each ->
                      Stream.of(label[1].split(",", -1))
                          .map(
                              value ->
                                  each.with(
                                      label[0], value.replace("%20", " ").replace("%2C", ","))))
              .toList();
    }
    return series;
  }
}
