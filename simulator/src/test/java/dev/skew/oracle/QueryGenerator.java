package dev.skew.oracle;

import dev.skew.kernel.RandomSource;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Generates random queries over the series of a source. */
final class QueryGenerator {

  /** M is a metric, L a label that it has, V one of its values. */
  private static final List<String> GENERAL_TEMPLATES =
      """
      M
      M{L="V"}
      M{L!="V"}
      M{L=~"V|none"} offset 30s
      {L="V", __name__=~"M|up"}
      M @ end() - M
      M - M offset 45s
      -M ^ 2 % 7
      M > bool 1
      M >= on (L, instance) M offset 15s
      M == M{L!~"V"}
      M * on (job, instance) group_left () up
      up / on (job, instance) group_right (L) (M + 1)
      M and on (instance) up == 1
      M unless M{L="V"}
      M{L="V"} or on (L) up
      sum by (L) (M)
      sum without (L) (M) / count without (L) (M)
      avg by (job) (M)
      min by (L, job) (M) < 10
      max without (instance) (M)
      group by (L) (M)
      count(M) by (job)
      count_values by (job) ("value", M)
      stddev by (job) (M % 1000)
      quantile by (job) (0.9, M)
      count(topk by (job) (2, M))
      sum(bottomk(3, M))
      scalar(sum(M)) + vector(1)
      absent(M{L="V"})
      absent(M{L="none"})
      abs(M - 1)
      ceil(sqrt(M))
      clamp(M, 1, 5)
      clamp_max(ln(M + 1), 3)
      round(M / 7, 0.01)
      sgn(M)
      sort_desc(M)
      timestamp(M)
      time() - timestamp(M)
      minute(timestamp(M)) + day_of_week(vector(time()))
      label_replace(M, "short", "$1-x", "L", "(.{2}).*")
      sum by (both) (label_join(M, "both", "/", "job", "L"))
      avg_over_time(M[1m])
      sum_over_time(M[45s]) / count_over_time(M[45s])
      min_over_time(M[1m] offset 10s)
      max_over_time(M[30s]) - last_over_time(M[30s])
      stddev_over_time(M[1m])
      quantile_over_time(0.7, M[90s])
      absent_over_time(M{L="V"}[20s])
      present_over_time(M[16s])
      changes(M[1m])
      resets(M[2m])
      delta(M[1m])
      idelta(M[1m])
      deriv(M[1m])
      predict_linear(M[1m], 60)
      holt_winters(M[90s], 0.5, 0.3)
      max_over_time(sum by (L) (M)[1m:10s])
      avg_over_time(M{L="V"}[1m:7s] offset 5s)
      count_over_time(M[1m] @ start())
      """
          .lines()
          .toList();

  private static final List<String> COUNTER_TEMPLATES =
      """
      rate(M[1m])
      irate(M[1m])
      increase(M[90s])
      sum by (L) (rate(M[1m]))
      rate(M{L="V"}[1m] offset 20s)
      sum by (job) (rate(M[1m])) / ignoring (L) sum by (job) (increase(M[1m]))
      max_over_time(rate(M[30s])[1m:15s])
      topk(1, sum by (L) (increase(M[2m]))) > 0
      """
          .lines()
          .toList();

  private static final List<String> BUCKET_TEMPLATES =
      """
      histogram_quantile(0.99, rate(M[1m]))
      histogram_quantile(0.5, sum by (le) (rate(M[1m])))
      histogram_quantile(0.9, sum by (le, job) (M))
      histogram_quantile(1.5, M)
      sum by (le) (increase(M[1m])) / ignoring (le) group_left sum(increase(M{le="+Inf"}[1m]))
      """
          .lines()
          .toList();

  private final List<Labels> all = new ArrayList<>();
  private final List<Labels> counters;
  private final List<Labels> buckets;
  private final RandomSource random;

  QueryGenerator(SeriesSource source, RandomSource random) {
    this.random = random;
    for (Series each : source.select(List.of(), Long.MIN_VALUE, Long.MAX_VALUE)) {
      all.add(each.labels());
    }
    counters = all.stream().filter(each -> each.metric().matches(".*_(total|count|sum)")).toList();
    buckets = all.stream().filter(each -> each.has("le")).toList();
  }

  /** Returns at least {@code count} distinct queries, using each template equally often. */
  Set<String> generate(int count) {
    Set<String> queries = new LinkedHashSet<>();
    while (queries.size() < count) {
      GENERAL_TEMPLATES.forEach(each -> queries.add(instantiate(all, each)));
      COUNTER_TEMPLATES.forEach(each -> queries.add(instantiate(counters, each)));
      BUCKET_TEMPLATES.forEach(each -> queries.add(instantiate(buckets, each)));
    }
    return queries;
  }

  /** Picks the metric first, so that metrics with many series do not dominate. */
  private String instantiate(List<Labels> series, String template) {
    List<String> metrics = series.stream().map(Labels::metric).distinct().toList();
    String metric = metrics.get(random.nextInt(metrics.size()));
    List<Labels> family = series.stream().filter(each -> each.metric().equals(metric)).toList();
    Labels one = family.get(random.nextInt(family.size())).withoutName();
    String label = one.isEmpty() ? "job" : one.names().get(random.nextInt(one.size()));
    return template
        .replaceAll("\\bM\\b", metric)
        .replaceAll("\\bL\\b", label)
        .replaceAll("\\bV\\b", one.get(label).replace("$", "\\$"));
  }
}
