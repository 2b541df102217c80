package dev.skew.setup.draft;

import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.monitor.Stack;
import dev.skew.setup.question.Weights;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What the properties of a Spring Boot application change in the defaults of its runtime. */
record SpringSettings(SpringProperties properties) {

  static final String RUNTIME = "spring-boot";

  private static final String THREADS = "server.tomcat.threads.max";
  private static final String CONNECTIONS = "server.tomcat.max-connections";
  private static final String POOL = "spring.datasource.hikari.maximum-pool-size";
  private static final String PORT = "server.port";
  private static final String MANAGEMENT_PORT = "management.server.port";
  private static final String VIRTUAL_THREADS = "spring.threads.virtual.enabled";
  private static final String MBEANS = "server.tomcat.mbeanregistry.enabled";
  private static final String DATABASE_HEALTH = "management.health.db.enabled";

  private static final List<String> SIZES = List.of(THREADS, CONNECTIONS, POOL);
  private static final List<String> FLAGS = List.of(VIRTUAL_THREADS, MBEANS, DATABASE_HEALTH);

  /** These change how an application fails, but a draft does not translate them. */
  private static final List<String> OTHERS =
      List.of(
          "server.tomcat.accept-count",
          "server.tomcat.max-threads",
          "server.shutdown",
          "spring.main.web-application-type",
          "spring.datasource.hikari.connection-timeout",
          "spring.datasource.hikari.minimum-idle",
          "spring.jdbc.template.query-timeout",
          "spring.transaction.default-timeout",
          "spring.http.client.connect-timeout",
          "spring.http.client.read-timeout",
          "spring.mvc.async.request-timeout",
          "management.endpoints.web.base-path",
          "management.health.defaults.enabled",
          "management.endpoint.health.group.liveness.include",
          "management.endpoint.health.group.readiness.include");

  private static final int DEFAULT_PORT = 8080;
  private static final int DEFAULT_CONNECTIONS = 8192;

  static SpringSettings of(Node node) {
    return new SpringSettings(new SpringProperties(node.component.settings()));
  }

  /** With virtual threads, each connection can have one, and the size of the pool has no effect. */
  Optional<Integer> workers() {
    return hasVirtualThreads()
        ? Optional.of(size(CONNECTIONS).orElse(DEFAULT_CONNECTIONS))
        : size(THREADS);
  }

  Optional<Integer> pool() {
    return size(POOL);
  }

  /** Further keys of the service. */
  Map<String, Object> serviceKeys(Stack stack) {
    Map<String, Object> keys = new LinkedHashMap<>();
    size(CONNECTIONS)
        .filter(any -> !hasVirtualThreads())
        .ifPresent(size -> keys.put("queue", size));
    boolean isSeparate = hasManagementServer().orElse(false);
    boolean checksDatabase = properties.flag(DATABASE_HEALTH).orElse(true);
    if (isSeparate) {
      keys.put("scrapesNeedWorker", false);
    }
    if (isSeparate || !checksDatabase) {
      Map<String, Object> health =
          Entries.of("path", stack.healthPath().orElseThrow(), "counted", !isSeparate);
      health.put("calls", checksDatabase ? List.of("databases") : List.of());
      keys.put("health", health);
    }
    return keys;
  }

  /** Says what the settings of a service with this runtime imply, and which are not used. */
  void explain(String service, Collection<String> metrics, Notes notes) {
    if (hasManagementServer().orElse(false)) {
      notes.omit(
          "With "
              + MANAGEMENT_PORT
              + ", health checks have their own threads, but simulated ones wait for a worker",
          service);
    }
    if (hasVirtualThreads()) {
      notes.assume(
          "Java 21 or later, so that with "
              + VIRTUAL_THREADS
              + " only connections limit the concurrency",
          service);
      askAboutThreadMetrics("With virtual threads, tomcat_threads_* is -1", service, notes);
    } else if (!properties.flag(MBEANS).orElse(true)) {
      askAboutThreadMetrics(MBEANS + " is off, so tomcat_threads_* is missing", service, notes);
    } else if (!properties.has(MBEANS)
        && metrics.stream().noneMatch(each -> each.startsWith("tomcat_threads_"))) {
      notes.assume(
          "If alerts read tomcat_threads_*, " + MBEANS + " is set, which the inputs do not show",
          service);
    }
    stated().filter(name -> !isUsed(name)).forEach(name -> askAboutUnused(service, name, notes));
  }

  /** Lists the settings of a service that has another runtime or none. */
  void explainUnused(String service, Notes notes) {
    stated().forEach(name -> askAboutUnused(service, name, notes));
  }

  private static void askAboutThreadMetrics(String fact, String service, Notes notes) {
    notes.ask(
        Weights.METRIC_MISSING_IN_PRODUCTION,
        fact + " in production, although it can be simulated",
        "do not rely on alerts that read it",
        service);
  }

  private static void askAboutUnused(String service, String name, Notes notes) {
    String item = "%s (%s)".formatted(service, name);
    notes.omit("Spring settings", item);
    notes.ask(
        Weights.UNUSED_SETTING,
        "Stated Spring settings that the draft does not use",
        "edit the service in " + Starter.SCENARIO_FILE,
        item);
  }

  private Stream<String> stated() {
    return Stream.of(List.of(MANAGEMENT_PORT), FLAGS, SIZES, OTHERS)
        .flatMap(List::stream)
        .filter(properties::has);
  }

  private boolean isUsed(String name) {
    return (SIZES.contains(name) && size(name).isPresent())
        || (FLAGS.contains(name) && properties.flag(name).isPresent())
        || (name.equals(MANAGEMENT_PORT) && hasManagementServer().isPresent());
  }

  private boolean hasVirtualThreads() {
    return properties.flag(VIRTUAL_THREADS).orElse(false);
  }

  /**
   * Whether Actuator has its own port; empty if a port is unknown, or negative, which turns it off.
   */
  private Optional<Boolean> hasManagementServer() {
    Optional<Integer> main =
        properties.has(PORT) ? properties.number(PORT) : Optional.of(DEFAULT_PORT);
    return properties
        .number(MANAGEMENT_PORT)
        .filter(port -> port >= 0)
        .flatMap(port -> main.map(other -> port == 0 || !port.equals(other)));
  }

  private Optional<Integer> size(String name) {
    return properties
        .number(name)
        .filter(size -> size > 0)
        .map(size -> Math.min(size, RuntimeDraft.MAX_SIZE));
  }
}
