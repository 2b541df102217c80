package dev.skew.rehearse.adopt;

import dev.skew.kernel.text.Listing;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.scenario.DraftFacts;
import dev.skew.rehearse.scenario.MetricSettings;
import dev.skew.rehearse.scenario.ScrapeJob;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Words the reasons why a team's own system lacks what an alert selects. */
record MissingNames(OwnSystem system, Refusals refusals) {
  private static final int MAX_LISTED = 6;

  /** A regular expression from its first character that is optional or not literal. */
  private static final String AFTER_LITERAL_START = "(?s)([\\w-][?*{]|[^\\w-]).*";

  /** Says what the system lacks if none of its targets exports a metric. */
  void reportMetric(String metric) {
    MetricSettings stated = system.known().profile().metrics();
    if (stated.isLeftOut(metric)) {
      refusals.addStated(
          (stated.isAbsent(metric) ? "nothing exports " : "no simulated fault moves ") + metric);
      return;
    }
    Optional<Binding> binding = system.known().binding(metric);
    if (binding.isPresent()) {
      boolean scrapesAll =
          system.known().profile().services().values().stream()
              .allMatch(each -> each.scraping().isScraped());
      reportPart(
          (scrapesAll ? "" : "scraped ")
              + "component with the signal "
              + binding.get().signal().name().toLowerCase(Locale.ROOT));
      return;
    }
    ScrapeJob job = exporterOf(metric).orElse(null);
    if (job == null) {
      return;
    }
    if (system.known().targets().stream()
        .noneMatch(target -> target.discovered().job().equals(job))) {
      reportPart(job.label() + " targets");
    } else if (job.describesOthers()) {
      reportPart("object that has " + metric);
    }
  }

  private static Optional<ScrapeJob> exporterOf(String metric) {
    return ScrapeJob.all().stream()
        .filter(job -> !ScrapeJob.ofServices().contains(job))
        .filter(job -> ReferenceSeries.metricsOf(job).contains(metric))
        .findFirst();
  }

  void reportPart(String part) {
    refusals.addLacking(part);
  }

  void reportService(List<LabelMatcher> matchers) {
    reportName(
        matchers,
        "no such service (it has %s)".formatted(Listing.of(system.services(), MAX_LISTED)));
  }

  /** A draft can have left out what a rule selects, which is no defect of the rule. */
  private void reportName(List<LabelMatcher> matchers, String instead) {
    if (system.known().system().map(DraftFacts::of).filter(DraftFacts::partial).isPresent()) {
      refusals.addUndrafted(matchers);
    } else {
      refusals.addMissing(matchers, instead);
    }
  }

  void reportAmbiguousService(LabelMatcher matcher) {
    refusals.add(
        matcher
            + " does not say which service it means; set that label under services in the profile");
  }

  /** Reports the matchers that accept none of the values that the system states. */
  void reportValue(WantedValue wanted, List<String> values) {
    List<LabelMatcher> unmatched =
        wanted.positiveMatchers().stream()
            .filter(matcher -> values.stream().noneMatch(matcher::matches))
            .filter(matcher -> !WantedValue.isPlaceholder(matcher))
            .toList();
    if (values.isEmpty() || unmatched.isEmpty()) {
      return;
    }
    String name = wanted.constant().orElse("");
    if (OwnSystem.isInfrastructure(name)) {
      refusals.add("the system does not describe " + name);
    } else {
      List<String> quoted = values.stream().map(value -> '"' + value + '"').toList();
      reportName(unmatched, "only " + Listing.of(quoted, MAX_LISTED));
    }
  }

  /**
   * Like {@link #reportValue} for names such as those of pods, of which only the start is stated.
   */
  void reportGeneratedName(WantedValue wanted, List<String> values) {
    List<String> stems = system.stemsOf(values);
    if (!wanted.positiveMatchers().stream().allMatch(matcher -> mayMatch(matcher, stems))) {
      reportValue(wanted, stems.stream().map(stem -> stem + "-...").toList());
    }
  }

  /** Whether a matcher may accept a name that starts with one of some stems. In doubt, it may. */
  static boolean mayMatch(LabelMatcher matcher, List<String> stems) {
    boolean hasAlternatives = matcher.value().contains("|");
    String start = hasAlternatives ? "" : matcher.value().replaceFirst(AFTER_LITERAL_START, "");
    return stems.stream().anyMatch(stem -> start.startsWith(stem) || stem.startsWith(start));
  }
}
