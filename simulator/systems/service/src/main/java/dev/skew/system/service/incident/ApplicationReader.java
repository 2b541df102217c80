package dev.skew.system.service.incident;

import dev.skew.rehearse.incident.metrics.MetricsException;
import dev.skew.rehearse.incident.metrics.RecordedApplication;
import dev.skew.rehearse.incident.metrics.RecordedMetrics;
import dev.skew.rehearse.incident.sheet.SheetSeries;
import dev.skew.rehearse.scenario.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds services in CSV files and in raw Prometheus series. */
public final class ApplicationReader implements RecordedApplication.Reader {
  private static final int MAX_SERVICES = 100;

  @Override
  public List<String> metrics() {
    return RawSeries.NAMES;
  }

  @Override
  public boolean reads(String metric) {
    return RawSeries.reads(metric);
  }

  @Override
  public Optional<RecordedApplication> read(
      RecordedMetrics metrics, boolean hasServers, Optional<Scenario> own) {
    RawSeries raw = new RawSeries(metrics);
    Set<String> assumptions = new LinkedHashSet<>();
    List<Measured> series =
        new ArrayList<>(SheetColumns.of(raw.series(SheetSeries.METRIC), assumptions));
    Calls calls = new Calls();
    List<Measured> scraped = List.of();
    if (raw.hasRequests() || !hasServers) {
      Counters counters = raw.counters();
      List<Measured> computed = new ArrayList<>();
      if (raw.hasRequests()) {
        computed.addAll(raw.requests(counters).values());
        calls = raw.calls(counters);
      }
      computed.addAll(raw.resources(counters, services(computed)));
      scraped = computed.stream().filter(each -> each.curve().size() > 1).toList();
      List<String> given = series.stream().map(Measured::name).toList();
      computed.removeIf(each -> given.contains(each.name()));
      series.addAll(computed);
    }
    series.removeIf(each -> each.curve().size() < 2);
    Set<String> services = services(series);
    if (services.size() > MAX_SERVICES) {
      throw new MetricsException(
          "%s: found %d services, and the limit is %d; select some with --match LABEL=REGEX"
              .formatted(metrics.source(), services.size(), MAX_SERVICES));
    }
    services.remove(ApplicationDraft.INGRESS);
    series.sort(Comparator.comparing(Measured::service).thenComparing(Measured::quantity));
    if (services.isEmpty()) {
      return Optional.empty();
    }
    long scrapeMillis =
        Counters.spacing(
            (scraped.isEmpty() ? series : scraped).stream().map(Measured::curve).toList());
    return Optional.of(new ServiceAnalysis(series, scrapeMillis, calls, own, assumptions));
  }

  private static Set<String> services(List<Measured> series) {
    return series.stream().map(Measured::service).collect(Collectors.toCollection(TreeSet::new));
  }
}
