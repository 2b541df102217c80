package dev.skew.system.postgres.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.system.postgres.patroni.Patroni;
import dev.skew.system.postgres.server.PostgresSettings;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The programs of a database host that have a scrape job. */
enum ScrapedProgram {
  POSTGRES(
      PostgresMonitoring.METRICS_PORT,
      "postgres|^pg(sql)?$|pg.?exporter",
      "pg_",
      "nodes of role postgres"),
  PATRONI(Patroni.PORT, "patroni", "patroni_", "nodes of role postgres, with Patroni"),
  PGBOUNCER(
      9127, "pg.?bouncer", "pgbouncer_", "nodes of role postgres, and postgres.pgbouncer.enabled");

  private final int port;
  private final String pattern;
  private final String prefix;
  private final String requirement;

  ScrapedProgram(int port, String pattern, String prefix, String requirement) {
    this.port = port;
    this.pattern = pattern;
    this.prefix = prefix;
    this.requirement = requirement;
  }

  static Optional<ScrapedProgram> of(ScrapeJob job) {
    return Stream.of(values())
        .filter(each -> each.name().equalsIgnoreCase(job.label()))
        .findFirst();
  }

  ScrapeJob job() {
    return new ScrapeJob(
        name().toLowerCase(Locale.ROOT),
        port,
        pattern,
        "/metrics",
        /* describesOthers= */ false,
        versions().stream().map(Page::version).toList());
  }

  Page page(String version) {
    return versions().stream()
        .filter(each -> each.version().equals(version))
        .findFirst()
        .orElseThrow();
  }

  boolean runsIn(Scenario scenario) {
    return switch (this) {
      case POSTGRES -> true;
      case PATRONI -> PostgresSettings.hasPatroni(scenario);
      case PGBOUNCER -> scenario.machinery().section(PostgresSettings.class).pgbouncer().enabled();
    };
  }

  /** Which versions have a metric with the wanted labels, if it is one of this program. */
  Optional<String> explainAbsence(Labels wanted) {
    if (!wanted.metric().startsWith(prefix)) {
      return Optional.empty();
    }
    List<String> having =
        versions().stream()
            .filter(
                page ->
                    page.exampleSeries()
                        .anyMatch(
                            each ->
                                each.metric().equals(wanted.metric())
                                    && each.names().containsAll(wanted.names())))
            .map(Page::version)
            .toList();
    if (having.size() == versions().size()) {
      return Optional.of("it needs " + requirement + ", and a profile that scrapes them")
          .filter(any -> wanted.names().size() == 1);
    }
    String presets = "the exporter of the preset " + String.join(" or ", having);
    boolean isDefault = having.contains(versions().get(0).version());
    return Optional.of(
            isDefault
                ? "it needs " + requirement + ", and " + presets
                : "only " + presets + " has it")
        .filter(any -> !having.isEmpty());
  }

  private List<Page> versions() {
    return switch (this) {
      case POSTGRES -> PostgresExporter.VERSIONS;
      case PATRONI -> PatroniExporter.VERSIONS;
      case PGBOUNCER -> PgBouncerExporter.VERSIONS;
    };
  }
}
