package dev.skew.audit.trace;

import dev.skew.audit.finding.Level;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a label that a selector needs, and that neither a blackbox probe nor its target has. */
record ProbeLabels(Scrapes scrapes, MissingTargets missing) {

  /** These results of a probe have no labels but those of the target. */
  private static final List<String> WITHOUT_LABELS =
      List.of(
          "probe_success",
          "probe_duration_seconds",
          "probe_http_status_code",
          "probe_http_ssl",
          "probe_ssl_earliest_cert_expiry",
          "probe_dns_lookup_time_seconds");

  Optional<Presence> check(VectorSelector selector, Sources best) {
    if (!WITHOUT_LABELS.contains(selector.metric())) {
      return Optional.empty();
    }
    List<Scrape> probes = scrapes.all().stream().filter(Scrape::isBlackboxProbe).toList();
    return selector.matchers().stream()
        .filter(each -> !each.name().startsWith("__") && !each.matches(""))
        .filter(
            matcher -> !probes.isEmpty() && probes.stream().allMatch(each -> lacks(each, matcher)))
        .filter(
            matcher ->
                best.scrapes().stream()
                    .allMatch(each -> lacks(each, matcher) || isOtherService(each, matcher)))
        .findFirst()
        .map(matcher -> without(matcher, probes.get(0)));
  }

  private static boolean lacks(Scrape scrape, LabelMatcher matcher) {
    PartialLabels labels = scrape.target().labels();
    return scrape.target().address().isPresent()
        && !labels.isOpen()
        && labels.closed().lacks(matcher.name())
        && scrape.job().otherLabels().isEmpty()
        && scrape.job().metricRelabeling().steps().isEmpty();
  }

  /** The monitor of the exporter's chart has the label, but with the name of its own Service. */
  private static boolean isOtherService(Scrape scrape, LabelMatcher matcher) {
    return matcher.name().equals("service")
        && scrape.isPresumed()
        && !Placeholders.areIn(matcher.value())
        && scrape.target().presumedNames().stream().noneMatch(matcher::matches);
  }

  private Presence without(LabelMatcher matcher, Scrape probe) {
    List<Fact> doubts = missing.doubts();
    Fact lack = probe.target().origin().says("gives the probed target no label " + matcher.name());
    return Presence.missing(
        new Presence.Gap(
            Presence.Cause.NOT_SCRAPED,
            doubts.isEmpty() ? Level.ERROR : Level.NOTE,
            "no probe has " + matcher,
            "remove the matcher, or give the probed targets this label"),
        Stream.concat(Stream.of(lack), doubts.stream()).toList());
  }
}
