package dev.skew.system.postgres.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.incident.metrics.SimulatedIncident;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates faults, and analyzes the dump of their metrics. A case has options, commands after
 * their second, and the findings with their nodes and second. {@code -Dfirst=SEED} selects other
 * runs.
 */
class PostgresIncidentIT {
  private static final int FIRST = Integer.getInteger("first", 1);

  /** The options that remove series from the dump. */
  private static final Map<String, String> OMITTED =
      Map.of("no-etcd-metrics", "job=\"etcd\"", "no-hosts", "job=\"node\"");

  private record Case(List<String> options, List<String> commands, List<String> findings) {
    static Case of(String row) {
      List<List<String>> columns =
          Stream.of(row.split("\\|", -1))
              .map(
                  cell ->
                      Stream.of(cell.split(";", -1))
                          .map(String::strip)
                          .filter(each -> !each.isEmpty())
                          .toList())
              .toList();
      return new Case(columns.get(0), columns.get(1), columns.get(2));
    }

    String yaml(int interval) {
      return """
          name: incident
          duration: 270s
          topology: { nodes: [{ role: postgres, count: 3 }, %s{ role: client }] }
          postgres: { patroni: { failsafeMode: %s }, pgbouncer: { enabled: %s }, parameters: { archive_timeout: 10s } }
          workloads: [{ name: app, target: postgres, open: { rate: 5/s }, mix: { one: 1, write: 1 } }]
          monitoring: { scrape_interval: %ds, metrics: [%s] }
          timeline: [%s]
          """
          .formatted(
              options.contains("static") ? "" : "{ role: etcd, count: 3 }, ",
              options.contains("failsafe"),
              options.contains("pgbouncer"),
              interval,
              options.stream()
                  .filter(each -> each.startsWith("postgres-exporter"))
                  .collect(Collectors.joining()),
              commands.stream()
                  .map(each -> each.replaceFirst("(\\d+) (.*)", "{ at: $1s, fault: 'chaos $2' }"))
                  .collect(Collectors.joining(", ")));
    }

    Analysis analyze(int seed, int interval) {
      List<String> omitted =
          options.stream().filter(OMITTED::containsKey).map(OMITTED::get).toList();
      return SimulatedIncident.analyze(
          SimulatedIncident.export(yaml(interval), seed)
              .lines()
              .filter(line -> omitted.stream().noneMatch(line::contains))
              .collect(Collectors.joining("\n", "", "\n")));
    }

    /**
     * An expected finding is a pattern, and its start can be off by a scrape or 20 seconds. A
     * question mark makes it optional.
     */
    Analysis verify(int seed, int interval) {
      Analysis analysis = analyze(seed, interval);
      List<Finding> found = analysis.findings();
      List<String> texts =
          found.stream()
              .map(each -> each.summary() + " " + SimulatedIncident.seconds(each.start()))
              .toList();
      String context =
          "seed %d, every %ds: %s %s".formatted(seed, interval, texts, analysis.notes());
      List<Finding> rest = new ArrayList<>(found);
      for (String expected : findings) {
        String[] parts = expected.replace("?", "").split(" at ", -1);
        boolean isFound =
            rest.removeIf(
                each ->
                    each.summary().matches(parts[0])
                        && Math.abs(
                                SimulatedIncident.seconds(each.start())
                                    - Integer.parseInt(parts[1]))
                            <= Math.max(20, interval));
        assertThat(isFound || expected.startsWith("?")).as("%s in %s", expected, context).isTrue();
      }
      assertThat(rest).as(context).isEmpty();
      assertThat(SimulatedIncident.draft(analysis, found).scenario().timeline())
          .hasSizeGreaterThanOrEqualTo(found.size());
      return analysis;
    }
  }

  @Test
  void findsTheFaultsOfSessionsAndWal() {
    Analysis analysis =
        Case.of(
                """
                static
                | 40 postgres abandoned-slot --name feed; 40 postgres idle-transaction --duration 90s;
                  40 postgres pause-replay --nodes postgres-2; 140 postgres lock-queue --duration 40s;
                  190 postgres archive-failure; 190 postgres connection-leak --rate 2/s --nodes postgres-1
                | inactive slot of postgres-0 at 40; idle transaction of postgres-0 at 40;
                  paused replay of postgres-2 at 40; lock queue of postgres-0 at 140;
                  failing archive of postgres-0 at 195; connection exhaustion of postgres-1 at 190
                """)
            .verify(1, 15);

    assertThat(SimulatedIncident.draft(analysis, analysis.findings()).yaml())
        .contains("patroni: { enabled: false }", "--name feed", "--rate 2/s")
        .doesNotContain("etcd");
  }

  @Test
  void tellsASwitchoverFromALostDcs() {
    Analysis analysis =
        Case.of(
                """
                no-etcd-metrics; pgbouncer
                | 50 patroni switchover --candidate postgres-2; 160 node crash --nodes etcd-0,etcd-1
                | switchover of postgres-2 at 52; lost DCS access of .*0, .*1, .*2 at 160
                """)
            .verify(1, 15);

    assertThat(analysis.notes())
        .anyMatch(each -> each.startsWith("No PostgreSQL server reported being the primary"));
    assertThat(SimulatedIncident.draft(analysis, analysis.findings()).yaml())
        .contains("{ role: etcd, count: 3 } # assumed", "pgbouncer: { enabled: true }");
  }

  @Test
  void findsNothingInAHealthyRun() {
    assertThat(Case.of(" | | ").verify(1, 15).notes()).isEmpty();
  }

  @ParameterizedTest
  @Tag("soak")
  @ValueSource(
      strings = {
        " | | ",
        "static | | ",
        "pgbouncer | | ",
        " | 60 patroni switchover --candidate postgres-2 | switchover of postgres-2 at 62",
        " | 60 node crash --kind power --nodes postgres-0 --duration 90s | crash of postgres-0 at 60; failover of postgres-[12] at 85",
        " | 60 node crash --kind kill --nodes postgres-1 --duration 90s | crash of postgres-1 at 60",
        " | 60 node pause --nodes postgres-0 --duration 90s | pause of postgres-0 at 60; failover of postgres-[12] at 85",
        " | 60 postgres kill-postmaster | postmaster crash of postgres-0 at 60",
        " | 60 postgres freeze-patroni | frozen Patroni of postgres-0 at 60; failover of postgres-[12] at 85",
        " | 60 network partition --nodes postgres-0 --duration 90s | lost DCS access or partition of postgres-0 at 60; failover of postgres-[12] at 85",
        " | 60 node crash --nodes etcd-0,etcd-1 --duration 90s | crash of etcd-0 at 60; crash of etcd-1 at 60; ?failover of postgres-[12] at 160",
        "no-etcd-metrics | 60 node crash --nodes etcd-0,etcd-1 | lost DCS access of postgres-0, postgres-1, postgres-2 at 60",
        "no-etcd-metrics; failsafe | 60 node crash --nodes etcd-0,etcd-1 --duration 90s | lost DCS access of postgres-0, postgres-1, postgres-2 at 60",
        "static | 60 node crash --nodes postgres-0; 150 postgres promote --nodes postgres-1 | crash or partition of postgres-0 at 60; promotion of postgres-1 at 150",
        " | 60 postgres connection-leak --rate 2/s --duration 150s | connection exhaustion of postgres-0 at 60",
        "static | 60 postgres connection-leak --rate 1/s --nodes postgres-1 | connection exhaustion of postgres-1 at 60",
        " | 60 postgres lock-queue --duration 90s | lock queue of postgres-0 at 60",
        "pgbouncer | 60 postgres migration --takes 80s | exclusive lock .* on postgres-0 at 60",
        " | 60 postgres idle-transaction --duration 120s | idle transaction of postgres-0 at 60",
        " | 60 postgres abandoned-slot --duration 150s | inactive slot of postgres-0 at 60",
        " | 60 postgres archive-failure --duration 120s | failing archive of postgres-0 at 65",
        "static | 60 postgres pause-replay --nodes postgres-2; 180 postgres resume-replay --nodes postgres-2 | paused replay of postgres-2 at 60; resumed replay of postgres-2 at 180",
        "postgres-exporter-0.11 | | ",
        "postgres-exporter-0.20 | | ",
        "postgres-exporter-0.11 | 60 postgres connection-leak --rate 2/s | connection exhaustion of postgres-0 at 60",
        "postgres-exporter-0.20 | 60 postgres connection-leak --rate 1/s | connection exhaustion of postgres-0 at 60",
        "postgres-exporter-0.11 | 60 postgres lock-queue | lock queue of postgres-0 at 60",
        "postgres-exporter-0.20 | 60 postgres abandoned-slot | inactive slot of postgres-0 at 60",
        "postgres-exporter-0.11; static | 60 postgres pause-replay --nodes postgres-1 | paused replay or partition of postgres-1 at 60",
        "no-hosts | 60 patroni switchover --candidate postgres-1 | switchover of postgres-1 at 62",
        " | 60 patroni edit-config --set pause=true | maintenance mode of .* at 65"
      })
  void findsEachFaultAndNothingElse(String row) {
    int seed = FIRST + Math.floorMod(row.hashCode(), 1000);
    Case.of(row).verify(seed, List.of(10, 15, 30).get(seed % 3));
  }

  @Test
  void aServerThatIsStillStartingIsNoFault() {
    Analysis analysis =
        SimulatedIncident.analyze(
            """
        pg_up{instance="a"} 0 10
        pg_up{instance="a"} 1 20
        pg_up{instance="a"} 1 30
        # EOF
        """);

    assertThat(analysis.findings()).isEmpty();
    assertThat(analysis.notes()).anyMatch(each -> each.contains("it may have been starting"));
  }
}
