package dev.skew.history.load;

import dev.skew.history.load.SelectorQuery.Kind;
import dev.skew.monitoring.api.ApiResponse;
import dev.skew.monitoring.api.PrometheusClient;
import dev.skew.monitoring.api.QueryLimitException;
import dev.skew.monitoring.api.QueryLimitException.Limit;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.ClosedRange;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import dev.skew.runs.input.HistoryException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Splits queries by time and by label to fit the server's limits, and notes which parts were
 * incomplete.
 */
final class QuerySplitter {
  private static final int MAX_WARNINGS = 10;

  /** Receives the response for a closed range. Parts arrive in time order. */
  @FunctionalInterface
  interface PartHandler {
    void accept(ClosedRange part, ApiResponse response);
  }

  private final PrometheusClient client;
  private final DownloadCache cache;
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Set<Labels> histograms = new TreeSet<>();
  private final Set<String> partial = new LinkedHashSet<>();
  private final Map<String, List<TimeRange>> incomplete = new LinkedHashMap<>();
  private final Map<String, Shards> shardsBySelector = new HashMap<>();

  /** Creates a splitter without a cache. */
  QuerySplitter(PrometheusClient client) {
    this(new HistorySource.Server(client), Instant.EPOCH);
  }

  QuerySplitter(HistorySource.Server server, Instant now) {
    this.client = server.client();
    this.cache = new DownloadCache(server, now);
  }

  void samples(String selector, ClosedRange range, PartHandler handler) {
    split(new SelectorQuery(selector, Kind.RAW_SAMPLES, 1), range, handler);
  }

  /** The values of a selector at each step. */
  void range(String selector, ClosedRange range, long step, PartHandler handler) {
    split(new SelectorQuery(selector, Kind.VALUES, step), range, handler);
  }

  /** The number of a selector's series at each step. */
  void count(String selector, ClosedRange range, long step, PartHandler handler) {
    split(new SelectorQuery(selector, Kind.COUNT, step), range, handler);
  }

  /** The number of a selector's series that have a sample within each step. */
  void countSampled(String selector, ClosedRange range, long step, PartHandler handler) {
    split(new SelectorQuery(selector, Kind.SAMPLED_COUNT, step), range, handler);
  }

  private void split(SelectorQuery query, ClosedRange wanted, PartHandler handler) {
    String selector = query.selector();
    ClosedRange range = query.align(wanted);
    RequestSize size =
        query.isRaw() ? RequestSize.forRawSamples() : RequestSize.forSteps(query.stepMillis());
    long from = range.firstMillis();
    int timeoutsInARow = 0;
    // At these limits, a selector is divided by label before the time is divided.
    Set<Limit> shardedLimits = EnumSet.of(Limit.SERIES);
    Function<ClosedRange, ApiResponse> request = part -> requestShards(query, part, shardedLimits);
    while (from <= range.lastMillis()) {
      Optional<DownloadCache.Part> cached =
          cache.read(query, new ClosedRange(from, range.lastMillis()), request);
      if (cached.isPresent()) {
        handler.accept(cached.get().range(), cached.get().response());
        from = size.startAfter(cached.get().range());
        continue;
      }

      ClosedRange part = size.nextPart(from, range.lastMillis());
      ApiResponse response;
      try {
        response = request.apply(part);
      } catch (QueryLimitException e) {
        if (e.limit() == Limit.TIME && ++timeoutsInARow > client.retries()) {
          throw new HistoryException(explain(e, selector));
        }
        askForLess(selector, e, size, shardedLimits);
        continue;
      }
      timeoutsInARow = 0;
      from = size.startAfter(part);
      note(selector, new TimeRange(part.firstMillis(), from), response);
      cache.write(query, part, response);
      handler.accept(part, response);
      size.onSuccess(response.sampleCount());
    }
  }

  /** Tries less time first. If the shortest request is still too large, tries fewer series. */
  private static void askForLess(
      String selector, QueryLimitException refusal, RequestSize size, Set<Limit> shardedLimits) {
    if (refusal.limit() == Limit.TIME || size.canShrink()) {
      size.halve();
    } else if (!shardedLimits.contains(refusal.limit())) {
      shardedLimits.add(refusal.limit());
      size.restart();
    } else {
      throw new SelectorTooLargeException(explain(refusal, selector));
    }
  }

  /** Requests one part of the time from each shard of a selector, and merges the responses. */
  private ApiResponse requestShards(
      SelectorQuery query, ClosedRange part, Set<Limit> shardedLimits) {
    Shards shards =
        shardsBySelector.computeIfAbsent(
            query.selector(), selector -> new Shards(client, selector));
    List<ApiResponse> responses = new ArrayList<>();
    while (responses.size() < shards.count()) {
      int next = responses.size();
      try {
        responses.add(query.send(client, shards.selector(next), part));
      } catch (QueryLimitException e) {
        if (!shardedLimits.contains(e.limit()) || !shards.split(next, part)) {
          throw e;
        }
      }
    }
    responses.stream().skip(1).forEach(responses.get(0)::add);
    return responses.get(0);
  }

  private static String explain(QueryLimitException e, String selector) {
    return "%s; splitting %s did not help, so narrow the selector or raise the limit"
        .formatted(e.getMessage(), selector);
  }

  private void note(String selector, TimeRange part, ApiResponse response) {
    for (String warning : response.warnings()) {
      incomplete.computeIfAbsent(selector, any -> new ArrayList<>()).add(part);
      if (partial.size() < MAX_WARNINGS) {
        partial.add(client.endpoint().sanitize(warning));
      }
    }
    if (response.hasHistograms()) {
      histograms.addAll(response.histograms());
      warnings.add(selector + " has native histograms, so no rule that reads one is tested");
    }
  }

  List<Labels> histograms() {
    return List.copyOf(histograms);
  }

  /** The server's own words for why responses were partial. */
  List<String> partial() {
    return List.copyOf(partial);
  }

  List<String> warnings() {
    return Stream.concat(
            partial.stream().map("data may be incomplete; the server warns: "::concat),
            warnings.stream())
        .toList();
  }

  TimeRanges incomplete() {
    return new TimeRanges(incomplete.values().stream().flatMap(List::stream).toList());
  }

  TimeRanges incomplete(String selector) {
    return new TimeRanges(incomplete.getOrDefault(selector, List.of()));
  }
}
