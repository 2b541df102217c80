package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The roles and the limits that a draft gives a Redis server. */
class InitRedisTest {

  private static final String WORKER = "worker: { build: ., depends_on: [kv] }";
  private static final String LOOKUPS =
      """
      redis_keyspace_hits_total 600
      redis_keyspace_misses_total 200
      """;

  private final InitProject project;

  InitRedisTest(@TempDir Path directory) {
    project = new InitProject(directory);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      ''                     | up 1                                 | false
      CACHE_STORE=redis      | up 1                                 | true
      CACHE_STORE=file       | up 1                                 | false
      ''                     | redis_commands_total{cmd="get"} 50   | true
      ''                     | redis_commands_total{cmd="lpush"} 50 | false
      """)
  void theServerOfAQueueIsACacheOnlyWithEvidence(String variable, String series, boolean caches)
      throws IOException {
    project.init(compose(variable, "", WORKER), page(series));

    assertThat(project.scenario().contains("name: kv-cache, partOf: kv")).isEqualTo(caches);
  }

  @ParameterizedTest
  @CsvSource({"none, false", "required, true"})
  void aCorrectionRemovesOrRequiresTheCache(String use, boolean exists) throws IOException {
    String report =
        project.corrected("web:kv-cache=" + use).init(compose("", "", WORKER), page(LOOKUPS));

    assertThat(report).doesNotContain("fit nothing");
    assertThat(project.scenario()).doesNotContain("cachedIn");
    assertThat(project.scenario().contains("partOf: kv")).isEqualTo(exists);
  }

  @Test
  void furtherQueuesShareTheServer() throws IOException {
    project.init(compose("", "", WORKER + "\n  mail-" + WORKER));

    assertThat(project.scenario()).contains("partOf: kv").doesNotContain("service: kv-");
  }

  @Test
  void aCacheWhoseEntriesExpireKeepsItsMeasuredHitRatio() throws IOException {
    String expiry =
        """
        redis_db_keys{db="db0"} 20
        redis_db_keys_expiring{db="db0"} 20
        redis_db_avg_ttl_seconds{db="db0"} 5
        """;

    project.init(compose("", "", ""), page(LOOKUPS + expiry));

    assertThat(project.scenario()).contains("ttl: 10s");
    assertThat(
            project.query(
                "redis_keyspace_hits_total / (redis_keyspace_hits_total + redis_keyspace_misses_total)"))
        .isBetween(0.7, 0.8);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      --maxmemory 1GB                                | up 1                           | , maxMemory: 1024MiB, evicts: false
      --maxmemory 100m --maxmemory-policy allkeys-lru | up 1                          | , maxMemory: 95MiB, evicts: true
      --maxmemory 1gb                                | redis_memory_max_bytes 0       | ''
      ''                                             | redis_memory_max_bytes 8388608 | , maxMemory: 8MiB
      --maxmemory 1gb | redis_instance_info{maxmemory_policy="volatile-lru"} 1        | , maxMemory: 1024MiB, evicts: true
      """)
  void metricsOrArgumentsGiveTheLimit(String arguments, String series, String keys)
      throws IOException {
    project.init(compose("", arguments, ""), page(series));

    assertThat(project.scenario()).contains("name: kv" + keys + ", cache:");
  }

  private String page(String series) throws IOException {
    return project.write("kv.prom", "# TYPE redis_up gauge\nredis_up 1\n" + series + "\n");
  }

  private String compose(String variable, String arguments, String further) throws IOException {
    return project.write(
        "compose.yaml",
        """
        services:
          web: { build: ., ports: ["80:80"], depends_on: [db, kv], environment: [%s] }
          db: { image: mongo }
          kv: { image: redis, command: redis-server %s }
          %s
        """
            .formatted(variable, arguments, further));
  }
}
