package dev.skew.audit.trace;

import dev.skew.audit.finding.Level;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.LabelValueText;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.prometheus.RulePatterns;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.MetricFamily;
import dev.skew.monitoring.scrape.TargetPrograms;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells why no target of a server explains the series of a selector, and how certain that is. */
final class MissingTargets {
  static final Fact NO_OTHER_JOB =
      Origin.ASSUMED.says(
          "a rule gets its series only from the jobs that it seems to be written for");

  private static final int MAX_LISTED = 12;

  private final PrometheusServer server;
  private final Wiring wiring;
  private final Scrapes scrapes;
  private final Map<String, List<String>> valuesByLabel = new HashMap<>(); // never iterated

  MissingTargets(PrometheusServer server, Wiring wiring, Scrapes scrapes) {
    this.server = server;
    this.wiring = wiring;
    this.scrapes = scrapes;
  }

  Presence explain(Sources best) {
    SeriesRequest request = best.request();
    if (request.matchers().stream().anyMatch(each -> Placeholders.areIn(each.value()))) {
      return Presence.of(Conclusion.unknown(Doubt.TEMPLATED_VALUE));
    }
    List<Fact> doubts = doubts();
    if (best.fit() == SeriesRequest.Fit.OPEN) {
      Scrape open = best.scrapes().get(0);
      doubts.add(
          open.target().origin().says("the job " + open.job().name() + " can have further series"));
    } else if (best.scrapes().isEmpty()) {
      scrapes.all().stream()
          .flatMap(each -> each.job().otherLabels().stream())
          .limit(1)
          .forEach(doubts::add);
    }
    if (doubts.isEmpty()) {
      return best.scrapes().isEmpty()
          ? withoutTarget(request, scrapes.all(), Level.ERROR, List.of())
          : withoutProgram(best);
    }
    return missedJob(best, doubts).or(() -> onlyProbed(best)).orElseGet(() -> unknown(request));
  }

  /** A probe that is named after an application is easily taken for its scrape. */
  private Optional<Presence> onlyProbed(Sources best) {
    MetricFamily family = best.request().family();
    List<Scrape> named =
        scrapes.all().stream().filter(each -> each.program().isNamedAfter(family)).toList();
    if (family.author() != MetricFamily.Author.OTHER
        || best.fit() == SeriesRequest.Fit.OPEN
        || named.isEmpty()
        || !named.stream().allMatch(Scrape::isBlackboxProbe)) {
      return Optional.empty();
    }
    Scrape probe = named.get(0);
    return Optional.of(
        missing(
            Level.NOTE,
            "no job scrapes the program of the metrics " + family.prefix() + "_*",
            "scrape the application itself, for example with a ServiceMonitor",
            List.of(probesOnly(probe))));
  }

  static Fact probesOnly(Scrape probe) {
    return probe
        .job()
        .origin()
        .says("the job " + probe.job().name() + " only probes it from outside");
  }

  Presence unknown(SeriesRequest request) {
    String wanted =
        request.isOfScrape() || !request.onJob().isEmpty()
            ? Listing.of(request.matchers(), MAX_LISTED)
            : "the metrics " + request.family().prefix() + "_*";
    return Presence.of(
        Conclusion.unknown(
            Doubt.OUTSIDE_TARGETS, server.origin().says("no target is known to have " + wanted)));
  }

  /** Whether a rule evidently means a job of these files, although the server can have others. */
  private Optional<Presence> missedJob(Sources best, List<Fact> doubts) {
    SeriesRequest request = best.request();
    List<LabelMatcher> onJob = request.onJob();
    if (onJob.isEmpty() || best.scrapes().stream().anyMatch(each -> hasJob(each, onJob))) {
      return Optional.empty();
    }
    List<Scrape> named =
        scrapes.select(onJob, true).stream().filter(each -> hasJob(each, onJob)).toList();
    Optional<String> meant = meant(onJob.get(0), request);
    if (named.isEmpty() && meant.isEmpty()) {
      return Optional.empty();
    }
    boolean isEvident =
        !named.isEmpty() || isSlip(onJob.get(0).value(), meant.orElseThrow(), request);
    List<Scrape> compared =
        named.isEmpty()
            ? scrapes.all().stream()
                .filter(each -> each.fixedValue(Scrape.JOB).isPresent())
                .toList()
            : named;
    return Optional.of(
        (isEvident && !mayRenameJobs(best, onJob.get(0)))
                || meant.filter(onJob.get(0).value()::equalsIgnoreCase).isPresent()
            ? withoutTarget(request, compared, Level.ERROR, List.of(NO_OTHER_JOB))
            : withoutTarget(request, compared, Level.NOTE, doubts));
  }

  private static boolean hasJob(Scrape scrape, List<LabelMatcher> onJob) {
    return scrape.target().labels().satisfy(onJob) == Answer.YES;
  }

  private boolean isSlip(String selected, String job, SeriesRequest request) {
    return Spellings.isMisspelling(selected, job)
        || Spellings.stem(selected).equals(Spellings.stem(job))
        || FileNames.last(job).equals(selected)
        || jobOfNamesake(selected).isPresent()
        || jobOfExporter(request).isPresent();
  }

  /** Whether something that Skew has not read can give the same targets another job. */
  private boolean mayRenameJobs(Sources best, LabelMatcher onJob) {
    // A relay for other programs would hardly give its series the name of a monitor.
    boolean namesMonitor =
        !(server.rules() instanceof RulePatterns) && jobOfNamesake(onJob.value()).isPresent();
    boolean hasUnreadJobs = server.hasUnknownJobs() && server.rules() instanceof RulePatterns;
    return hasUnreadJobs
        || !server.otherSources().isEmpty()
        || best.scrapes().stream()
            .anyMatch(each -> each.isDiscovered() || (each.program().isRelay() && !namesMonitor))
        || server.jobs().stream()
            .filter(job -> job.otherLabels().isPresent())
            .flatMap(job -> job.settings().stream())
            .anyMatch(each -> each.has("file_sd_configs") || each.has("http_sd_configs"));
  }

  private Presence withoutTarget(
      SeriesRequest request, List<Scrape> compared, Level level, List<Fact> limits) {
    List<LabelMatcher> unmet =
        request.matchers().stream()
            .filter(
                matcher ->
                    compared.stream()
                        .noneMatch(
                            each ->
                                each.labelsOf(request.isOfScrape()).satisfy(matcher).isPossible()))
            .findFirst()
            .map(List::of)
            .orElse(request.matchers());
    String label = unmet.size() == 1 ? unmet.get(0).name() : Scrape.JOB;
    boolean isOfAll = label.equals(Scrape.JOB) || compared.size() == scrapes.all().size();
    List<String> values = isOfAll ? valuesOf(label) : valuesOf(label, compared);

    String reason =
        scrapes.all().isEmpty()
            ? "Prometheus has no target"
            : (isOfAll ? "no target has " : "no target of the job has ")
                + Listing.of(unmet, MAX_LISTED);
    String fix =
        (unmet.size() == 1 ? meant(unmet.get(0), request) : Optional.<String>empty())
            .map(
                value ->
                    "select "
                        + LabelMatcher.equal(label, value)
                        + ", if that is the intended target")
            .orElse("scrape the target with these labels, or correct the selector");
    Fact listing =
        values.isEmpty()
            ? server.origin().says("gives no such target the label " + label)
            : (isOfAll ? placeOfJobs() : compared.get(0).job().origin())
                .says("the values of " + label + " are " + Listing.of(values, MAX_LISTED));
    return missing(level, reason, fix, Stream.concat(Stream.of(listing), limits.stream()).toList());
  }

  private List<String> valuesOf(String label) {
    return valuesByLabel.computeIfAbsent(label, key -> valuesOf(key, scrapes.all()));
  }

  /** The URL of a probe can hold credentials. */
  private static List<String> valuesOf(String label, List<Scrape> compared) {
    return compared.stream()
        .flatMap(each -> each.target().labels().value(label).stream())
        .filter(value -> !value.isEmpty())
        .map(LabelValueText::redacted)
        .distinct()
        .toList();
  }

  /** The value that a matcher seems to mean. */
  private Optional<String> meant(LabelMatcher matcher, SeriesRequest request) {
    if (matcher.kind() != LabelMatcher.Kind.EQUAL) {
      return Optional.empty();
    }
    String selected = matcher.value();
    List<String> values = valuesOf(matcher.name());
    Optional<String> misspelled =
        values.stream().filter(value -> Spellings.isMisspelling(selected, value)).findFirst();
    if (!matcher.name().equals(Scrape.JOB)) {
      return misspelled;
    }
    return misspelled
        .or(() -> jobOfNamesake(selected))
        .or(() -> jobOfExporter(request))
        .or(
            () ->
                values.stream()
                    .filter(
                        value ->
                            FileNames.last(value).equals(selected)
                                || Spellings.areRelated(selected, value))
                    .findFirst());
  }

  /** The job label of a scrape job or a monitor that has the selected name. */
  private Optional<String> jobOfNamesake(String selected) {
    return firstJob(
        each ->
            each.job().name().equals(selected)
                || each.job().name().endsWith("/" + selected + "/0"));
  }

  /** A cluster has one exporter for its objects, so a rule on its metrics can mean no other job. */
  private Optional<String> jobOfExporter(SeriesRequest request) {
    return request.exporter().filter(KnownExporter::describesObjects).isPresent()
        ? firstJob(each -> each.program().exporter().equals(request.exporter()))
        : Optional.empty();
  }

  private Optional<String> firstJob(Predicate<Scrape> isMeant) {
    return scrapes.all().stream()
        .filter(isMeant)
        .flatMap(each -> each.target().labels().value(Scrape.JOB).stream())
        .findFirst();
  }

  /** All targets are known, and none that the selector admits runs the program of the metric. */
  private Presence withoutProgram(Sources best) {
    SeriesRequest request = best.request();
    if (request.exporter().isEmpty()
        && request.family().author() != MetricFamily.Author.COMMON_PROGRAM) {
      return unknown(request);
    }
    String title =
        request
            .exporter()
            .map(KnownExporter::title)
            .orElse("the program of the metrics " + request.family().prefix() + "_*");
    List<Scrape> selected = scrapes.select(request.matchers(), /* isOfScrape= */ false);
    boolean selectsAll = selected.size() == scrapes.all().size();
    List<String> jobs = selected.stream().map(each -> each.job().name()).distinct().toList();
    List<Fact> evidence = new ArrayList<>();
    evidence.add(
        placeOfJobs()
            .says(
                (selectsAll ? "the jobs are " : "the selected jobs are ")
                    + Listing.of(jobs, MAX_LISTED)));
    request
        .exporter()
        .flatMap(this::exporterBeside)
        .ifPresent(each -> evidence.add(each.origin().says("runs it beside this Prometheus")));
    if (best.fit() == SeriesRequest.Fit.UNLIKELY) {
      evidence.add(
          Origin.ASSUMED.says("your applications do not use the names of an exporter's metrics"));
    }
    boolean isRuledOut =
        request
            .exporter()
            .filter(exporter -> best.scrapes().stream().noneMatch(each -> mayHide(exporter, each)))
            .isPresent();
    return missing(
        isRuledOut ? Level.ERROR : Level.NOTE,
        (selectsAll ? "no job scrapes " : "no selected job scrapes ") + title,
        "scrape " + title + (selectsAll ? ", or remove the alerts" : ", and select its job"),
        evidence);
  }

  /**
   * A host outside the repository can run an exporter behind a proxy, or on a port like its usual
   * one.
   */
  private static boolean mayHide(KnownExporter exporter, Scrape scrape) {
    if (scrape.program().isOtherService()
        || scrape.program().role() != TargetPrograms.Role.APPLICATION) {
      return false;
    }
    String port = scrape.target().address().map(Address::port).orElse("");
    return exporter.port().isEmpty() || port.matches("|80|8?443|9\\d{3}|\\d{5}");
  }

  private Optional<Container> exporterBeside(KnownExporter exporter) {
    List<String> files =
        server.container().stream()
            .flatMap(each -> each.definitions().stream())
            .map(ConfigFile::id)
            .toList();
    return wiring.containers().stream()
        .filter(
            each ->
                files.contains(each.origin().source())
                    && KnownExporter.in(each).equals(Optional.of(exporter)))
        .findFirst();
  }

  /** Why the server may have series that none of the known jobs explains. */
  List<Fact> doubts() {
    List<Fact> doubts = new ArrayList<>(server.otherSources());
    if (server.hasUnknownJobs()) {
      doubts.add(server.origin().says("further jobs can be defined outside these files"));
    }
    return doubts;
  }

  private Origin placeOfJobs() {
    return server.jobs().isEmpty() ? server.origin() : server.jobs().get(0).origin();
  }

  private static Presence missing(Level level, String reason, String fix, List<Fact> evidence) {
    return Presence.missing(
        new Presence.Gap(Presence.Cause.NOT_SCRAPED, level, reason, fix), evidence);
  }
}
