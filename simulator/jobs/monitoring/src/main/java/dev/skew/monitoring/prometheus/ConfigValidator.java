package dev.skew.monitoring.prometheus;

import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Version;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.schema.Program;
import dev.skew.monitoring.schema.Schema;
import dev.skew.monitoring.schema.Validation;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.ScrapeConfigReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds what Prometheus refuses in its configuration ({@code config/config.go}). */
public final class ConfigValidator {
  private static final Schema SCHEMA = Schema.read(ConfigValidator.class, "configuration.yaml");
  private static final long DEFAULT_INTERVAL_MILLIS = 60_000;

  private final Program program;

  /** Without a version, it objects only to what both Prometheus 2 and 3 refuse. */
  public ConfigValidator(Optional<Version> version) {
    this.program = Program.strict("Prometheus", version);
  }

  /** Checks a configuration, and the files that its {@code scrape_config_files} match. */
  List<Objection> configuration(ConfigFile config, List<ConfigFile> jobFiles) {
    Refusals refusals = new Refusals(program);
    checkSections(config, "configuration", refusals);
    List<ConfigFile> jobs = new ArrayList<>(config.items("scrape_configs"));
    for (ConfigFile file : jobFiles) {
      checkSections(file, "job_file", refusals);
      jobs.addAll(file.items("scrape_configs"));
    }
    checkJobs(jobs, defaultIntervalMillis(config), refusals);
    config
        .part("global")
        .ifPresent(
            global -> {
              checkTimeout(global, Optional.of(DEFAULT_INTERVAL_MILLIS), refusals);
              refusals.requireLabelNames(global.entries("external_labels"));
            });
    for (String key : List.of("rule_files", "scrape_config_files")) {
      config.items(key).forEach(refusals::requireFixedDirectory);
    }
    for (String key : List.of("remote_write", "remote_read")) {
      refusals.requireDistinct(config.items(key), "name", "entry of " + key);
    }
    return refusals.all();
  }

  /** Checks entries of {@code scrape_configs}. */
  public List<Objection> jobs(List<ConfigFile> jobs, Optional<Long> defaultIntervalMillis) {
    Refusals refusals = new Refusals(program);
    jobs.forEach(job -> checkSections(job, "job", refusals));
    checkJobs(jobs, defaultIntervalMillis, refusals);
    return refusals.all();
  }

  /** Returns empty if it is templated or invalid. */
  static Optional<Long> defaultIntervalMillis(ConfigFile config) {
    Optional<Long> usual = Optional.of(DEFAULT_INTERVAL_MILLIS);
    return config
        .part("global")
        .map(global -> ScrapeConfigReader.intervalMillis(global, usual))
        .orElse(usual);
  }

  private void checkSections(ConfigFile value, String section, Refusals refusals) {
    Validation found = SCHEMA.check(value, section, program);
    found.objections().forEach(refusals::add);
    found.valuesOf("step").forEach(new RelabelingRules(refusals)::check);
    new DiscoveryRules(refusals).check(found);
    new ClientRules(refusals).check(found);
    for (ConfigFile alertmanager : found.valuesOf("alertmanager")) {
      if (program.isAtLeast(3, 0) && alertmanager.text("api_version").equals("v1")) {
        refusals.add(alertmanager.originAt("api_version"), "api_version v1", "write v2");
      }
    }
    for (ConfigFile unchecked : found.valuesOf("unchecked")) {
      refusals.add(
          Objection.Kind.UNINTERPRETED_KEY.at(
              unchecked.origin(),
              "Skew cannot tell whether Prometheus accepts " + unchecked.root().path(),
              "run promtool check config, and silence this note if it passes"));
    }
  }

  private static void checkJobs(
      List<ConfigFile> jobs, Optional<Long> defaultIntervalMillis, Refusals refusals) {
    refusals.requireDistinct(jobs, "job_name", "job");
    jobs.forEach(job -> checkTimeout(job, defaultIntervalMillis, refusals));
  }

  private static void checkTimeout(
      ConfigFile settings, Optional<Long> inheritedMillis, Refusals refusals) {
    if (ScrapeConfig.interval(settings.text("scrape_timeout")).orElse(0L)
        > ScrapeConfigReader.intervalMillis(settings, inheritedMillis).orElse(Long.MAX_VALUE)) {
      refusals.add(
          settings.originAt("scrape_timeout"),
          "a scrape_timeout that is longer than the interval",
          "shorten the timeout, or lengthen scrape_interval");
    }
  }
}
