package dev.skew.history.overlay;

import dev.skew.history.backtest.History;
import dev.skew.history.backtest.MissingData;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The request series of a history, and the services that they belong to. */
final class RecordedRequests {

  private final History history;
  private final RequestReads reads;
  private final Map<String, List<String>> identityByJob = new HashMap<>(); // never iterated
  private final Map<RequestRead, List<Series>> counters = new HashMap<>(); // never iterated
  private final Map<Exported, List<StatusLabel>> statuses = new HashMap<>(); // never iterated

  private record Exported(String metric, RecordedService service) {}

  RecordedRequests(History history, RequestReads reads) {
    this.history = history;
    this.reads = reads;
    reads.metrics().forEach(this::narrowIdentities);
  }

  /** Only labels that all metrics of a job have can divide it, so that a fault hits them alike. */
  private void narrowIdentities(RequestMetric metric) {
    Map<String, Set<String>> namesByJob = new TreeMap<>();
    for (Series each : select(metric.name(), List.of())) {
      namesByJob
          .computeIfAbsent(each.labels().get("job"), job -> new HashSet<>(Set.of("job")))
          .addAll(each.labels().names());
    }
    namesByJob.forEach(
        (job, names) ->
            identityByJob
                .computeIfAbsent(job, key -> new ArrayList<>(RecordedService.LABELS))
                .retainAll(names));
  }

  History history() {
    return history;
  }

  RequestReads reads() {
    return reads;
  }

  List<Series> select(String metric, List<LabelMatcher> matchers) {
    return select(metric, matchers, history.range());
  }

  List<Series> select(String metric, List<LabelMatcher> matchers, TimeRange range) {
    List<LabelMatcher> all = new ArrayList<>(matchers);
    all.add(LabelMatcher.equal(Labels.NAME, metric));
    return history.series().select(all, range.fromMillis(), range.toMillis());
  }

  RecordedService serviceOf(Series series) {
    Labels labels = series.labels();
    return new RecordedService(
        identityByJob.getOrDefault(labels.get("job"), List.of("job")).stream()
            .map(name -> LabelMatcher.equal(name, labels.get(name)))
            .toList());
  }

  List<StatusLabel> statusesOf(RequestMetric metric, RecordedService service) {
    return statuses.computeIfAbsent(
        new Exported(metric.name(), service),
        key -> StatusLabel.in(select(metric.name(), service.matchers()), metric));
  }

  /** The counters of all requests that a read is about; empty if the history lacks them. */
  List<Series> countersOf(RequestRead read) {
    return counters.computeIfAbsent(read, this::findCounters);
  }

  private List<Series> findCounters(RequestRead read) {
    RequestMetric metric = read.metric();
    if (isRefused(read) || select(metric.name(), read.serviceMatchers()).isEmpty()) {
      return List.of();
    }
    List<LabelMatcher> wide = metric.widen(read.matchers().toList());
    List<Series> found =
        candidatesFor(read).stream()
            .filter(each -> LabelMatcher.allow(wide, each.labels()))
            .toList();

    // Series of errors alone say nothing about the traffic.
    boolean selectsStatus =
        !read.countsErrors() && read.matchers().anyMatch(each -> metric.isStatus(each.name()));
    return selectsStatus && StatusLabel.in(found, metric).isEmpty() ? List.of() : found;
  }

  private List<Series> candidatesFor(RequestRead read) {
    RequestMetric metric = read.metric();
    if (read.countsErrors()) {
      return reads
          .totalOf(metric)
          .map(total -> select(total.name(), read.serviceMatchers()))
          .orElse(List.of());
    }
    List<LabelMatcher> wide = new ArrayList<>(metric.widen(read.selector().matchers()));
    List<Series> counts = select(metric.countName(), wide);
    if (!counts.isEmpty() || metric.part() != RequestMetric.Part.BUCKET) {
      return counts;
    }
    wide.add(LabelMatcher.equal(RequestMetric.BOUND, "+Inf"));
    return select(metric.name(), wide);
  }

  private boolean isRefused(RequestRead read) {
    return history.missing().refused().stream().anyMatch(each -> serves(each.matchers(), read));
  }

  /** When a server delivered only a part of what a read needs. */
  TimeRanges partialTimesOf(RequestRead read) {
    return history.missing().partial().stream()
        .filter(each -> serves(each.matchers(), read))
        .map(MissingData.Partial::times)
        .reduce(TimeRanges.NONE, TimeRanges::union);
  }

  private boolean serves(List<LabelMatcher> requested, RequestRead read) {
    return Stream.concat(Stream.of(read.selector()), reads.siblingsOf(read).stream())
        .anyMatch(each -> each.allMatchers().containsAll(requested));
  }
}
