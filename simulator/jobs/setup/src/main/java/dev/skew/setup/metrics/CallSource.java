package dev.skew.setup.metrics;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An entry of {@code call-metrics.txt}, which describes the fields. */
record CallSource(Map<String, List<String>> fields) {

  static final List<CallSource> ALL = read();

  private static List<CallSource> read() {
    List<CallSource> all = new ArrayList<>();
    for (String line : BundledText.lines(CallSource.class, "call-metrics.txt")) {
      List<String> words = List.of(line.split(" +"));
      if (words.get(0).equals("source")) {
        all.add(new CallSource(new HashMap<>())); // the order of the fields does not matter
      }
      Map<String, List<String>> fields = all.get(all.size() - 1).fields;
      fields.put(words.get(0), words.subList(1, words.size()));
      all.stream()
          .filter(each -> words.get(0).equals("like") && each.get("source").contains(words.get(1)))
          .forEach(each -> each.fields.forEach(fields::putIfAbsent));
    }
    return List.copyOf(all);
  }

  /** The source that reads the series of this name. */
  static Optional<CallSource> of(String sample) {
    String stem = sample.replaceFirst("_(bucket|sum|count)$", "");
    return ALL.stream()
        .filter(
            each ->
                Stream.of("source", "count", "failures").anyMatch(f -> each.get(f).contains(stem)))
        .findFirst();
  }

  /** Whether a metric is that of a proxy or a collector, and about other programs. */
  static boolean isThirdParty(String sample) {
    return ALL.stream().flatMap(each -> each.get("prefix").stream()).anyMatch(sample::startsWith);
  }

  List<String> get(String field) {
    return fields.getOrDefault(field, List.of());
  }

  boolean has(String field) {
    return fields.containsKey(field);
  }

  /** The name of the series that count its calls. */
  String counter() {
    return has("count") ? get("count").get(0) : get("source").get(0) + "_count";
  }

  Stream<String> values(String field, Labels series) {
    return get(field).stream().map(series::get).filter(each -> !each.isEmpty());
  }

  String value(String field, Labels series) {
    return values(field, series).findFirst().orElse("");
  }

  /** The position of the first condition that holds, or else their number. */
  int rank(String field, Labels series) {
    return (int) get(field).stream().takeWhile(each -> !holds(each, series)).count();
  }

  boolean is(String field, Labels series) {
    return rank(field, series) < get(field).size();
  }

  private static boolean holds(String condition, Labels series) {
    return Stream.of(condition.split("&"))
        .map(each -> each.split("=", 2))
        .allMatch(parts -> series.get(parts[0]).matches(parts[1]));
  }
}
