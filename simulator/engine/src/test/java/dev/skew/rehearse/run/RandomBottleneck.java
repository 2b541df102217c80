package dev.skew.rehearse.run;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A random application, and a fault that loads one of its resources to between half and ten times
 * its capacity. Users call {@code web}, and some of their requests go on to {@code api} and to the
 * backend that has the resource.
 */
final class RandomBottleneck {

  static final int FAULT_SECOND = 20;
  static final int FAULT_SECONDS = 60;

  /** Time for the last requests of the fault to end. */
  private static final int DRAIN_SECONDS = 11;

  private static final double WORK_SECONDS = 0.002;
  private static final double MESSAGE_SECONDS = 20e-6;
  private static final int MESSAGE_BITS = 600 * 8;

  enum Resource {
    WORKERS,
    POOL,
    BULKHEAD,
    PGBOUNCER,
    POSTGRES_CONNECTIONS,
    MYSQL_CONNECTIONS,
    HOT_ROWS,
    LOCKED_ROWS,
    MACHINE_CPU,
    CONTAINER_CPU,
    SERVER_CPU,
    DISK,
    LINK,
    CONSUMERS,
    RATE_LIMIT,
    /** A common fault that is aimed at no resource. */
    ANY
  }

  private final SplittableRandom random;
  private final int rate;
  private final int sample;
  private final int percentToApi;
  private final int apiInstances;

  /** The demand for the resource during the fault, relative to its capacity. */
  private final double load;

  private final List<String> nodes = new ArrayList<>();
  private final List<String> backends = new ArrayList<>();
  private final List<String> sections = new ArrayList<>();
  private final String template;
  private String backend = "backend";
  private String apiKeys = "";
  private String edgeKeys = "";
  private int keys = 1000;
  private boolean hasPods;

  RandomBottleneck(Resource resource, long seed) {
    random = new SplittableRandom(seed * 1000 + resource.name().hashCode());
    rate = pick(150, 250, 400);
    sample = pick(15, 30);
    percentToApi = pick(30, 60, 95);
    apiInstances = pick(1, 2, 3);
    load = 0.5 * StrictMath.pow(20, random.nextDouble());
    template = template(faultOn(resource));
  }

  String full() {
    return template.replace("<sample>", "");
  }

  String sampled() {
    return template.replace("<sample>", ", sample: %d/s".formatted(sample));
  }

  /** Adds the resource to the system, and returns the command that loads it. */
  private String faultOn(Resource resource) {
    return switch (resource) {
      case WORKERS -> workers();
      case POOL -> pool();
      case BULKHEAD -> bulkhead();
      case PGBOUNCER -> pgBouncer();
      case POSTGRES_CONNECTIONS -> postgresConnections();
      case MYSQL_CONNECTIONS -> mysqlConnections();
      case HOT_ROWS -> hotRows();
      case LOCKED_ROWS -> lockedRows();
      case MACHINE_CPU -> machineCpu();
      case CONTAINER_CPU -> containerCpu();
      case SERVER_CPU -> serverCpu();
      case DISK -> disk();
      case LINK -> link();
      case CONSUMERS -> consumers();
      case RATE_LIMIT -> rateLimit();
      case ANY -> commonFault();
    };
  }

  private String workers() {
    int workers = pick(4, 16, 50);
    addService("");
    apiKeys = ", concurrency: %d, queue: %d".formatted(workers, pick(0, 20, 1000));
    return slow("api", workers * apiInstances);
  }

  private String pool() {
    int size = addPool();
    if (random.nextBoolean()) {
      addService(", concurrency: 10000");
      return slow("backend", size * apiInstances);
    }
    addPostgres("");
    return "postgres bad-plan --takes " + holdTime(size * apiInstances);
  }

  private String bulkhead() {
    int calls = pick(8, 25);
    addService(", concurrency: 10000");
    edgeKeys = ", concurrency: " + calls;
    return slow("backend", calls * apiInstances);
  }

  private String pgBouncer() {
    int servers = pick(3, 5, 20);
    addPostgres(", pgbouncer: { enabled: true, poolSize: %d }".formatted(servers));
    maybeAddPool();
    return "postgres bad-plan --takes " + holdTime(servers);
  }

  private String postgresConnections() {
    int connections = pick(25, 50);
    addPostgres(", parameters: { max_connections: %d }".formatted(connections));
    return "postgres bad-plan --takes " + holdTime(connections);
  }

  private String mysqlConnections() {
    int connections = pick(20, 50);
    backend = "mysql";
    nodes.add("{ role: mysql, count: 2 }");
    sections.add(
        "replication: { server: { semiSync: true, maxConnections: %d } }".formatted(connections));
    return "network delay --latency %s --direction outbound --nodes mysql-1"
        .formatted(holdTime(connections));
  }

  private String hotRows() {
    keys = pick(1, 3, 10);
    addPostgres("");
    maybeAddPool();
    return slowDisk(keys);
  }

  private String lockedRows() {
    addStore(pick("postgres", "mysql"));
    maybeAddPool();
    String command = backend.equals("mysql") ? "long-transaction" : "idle-transaction";
    return "%s %s --rows %d%% --nodes %s-0".formatted(backend, command, pick(2, 10, 50), backend);
  }

  private String machineCpu() {
    addAnyBackend();
    return "node slow --factor %d --nodes %s-0"
        .formatted(Math.round(holdSeconds(1) / MESSAGE_SECONDS), backend);
  }

  private String containerCpu() {
    int cores = pick(1, 2);
    hasPods = true;
    addService("");
    nodes.add("{ role: kubernetes, count: 3 }");
    sections.add(
        """
        kubernetes:
          objects:
            - kind: Deployment
              metadata: { name: api }
              spec:
                replicas: %d
                template: { spec: { containers: [{ resources: { limits: { cpu: "%d" } } }] } }
        """
            .formatted(apiInstances, cores));
    return addWork("api", cores * apiInstances);
  }

  private String serverCpu() {
    int cores = pick(1, 2, 4);
    addService("");
    sections.add("hosts: { default: { cores: %d } }".formatted(cores));
    return addWork("api", cores * apiInstances);
  }

  /** Data stores commit in groups, so it takes a much slower disk to hold them up. */
  private String disk() {
    addAnyBackend();
    return slowDisk(backend.equals("backend") ? 1 : pick(1, 30));
  }

  private String link() {
    addAnyBackend();
    return random.nextBoolean()
        ? "network loss --probability %d%% --nodes %s-0".formatted(pick(2, 10, 30), backend)
        : "network bandwidth --rate %dkbit --nodes api-0"
            .formatted(Math.round(apiRate() / apiInstances * MESSAGE_BITS / load / 1000));
  }

  private String consumers() {
    int partitions = pick(2, 8);
    addService(
        ", messageQueue: { consumer: worker, partitions: %d, maxLength: %d }"
            .formatted(partitions, pick(200, 2000)));
    nodes.add("{ role: service, service: worker }");
    backends.add("{ name: worker, concurrency: %d }".formatted(pick(partitions, 200)));
    return slow("worker", partitions);
  }

  private String rateLimit() {
    addService(", external: {}");
    return "service rate-limit --service backend --to %d/s".formatted(Math.round(apiRate() / load));
  }

  private String commonFault() {
    addAnyBackend();
    return pick(
        "node pause --nodes api-0",
        "node pause --nodes " + backend + "-0",
        "node crash --kind kill --nodes api-0",
        "node crash --nodes " + backend + "-0",
        "network delay --latency 200ms --nodes " + backend + "-0",
        "service fail --service api --share 40%",
        "service slow --service api --factor 750 --waiting",
        "workload --factor 3");
  }

  private void addAnyBackend() {
    String kind = pick("service", "postgres", "mysql", "etcd", "store");
    if (kind.equals("service")) {
      addService(", stateful: true");
    } else {
      addStore(kind);
    }
    maybeAddPool();
  }

  private void addService(String settings) {
    nodes.add("{ role: service, service: backend }");
    backends.add("{ name: backend%s }".formatted(settings));
  }

  private void addPostgres(String settings) {
    addStore("postgres");
    sections.add("postgres: { patroni: { enabled: false }%s }".formatted(settings));
  }

  private void addStore(String role) {
    backend = role;
    boolean needsQuorum = role.equals("etcd") || role.equals("store");
    nodes.add("{ role: %s, count: %d }".formatted(role, needsQuorum ? 3 : 1));
  }

  private void maybeAddPool() {
    if (random.nextBoolean()) {
      addPool();
    }
  }

  private int addPool() {
    int size = pick(6, 10, 25);
    edgeKeys = ", pool: { size: %d, wait: %s }".formatted(size, pick("200ms", "2s", "30s"));
    return size;
  }

  private String slow(String service, int units) {
    return addWork(service, units) + " --waiting";
  }

  private String addWork(String service, int units) {
    return "service slow --service %s --factor %s"
        .formatted(
            service, Math.max(11, Math.round(10 * holdSeconds(units) / WORK_SECONDS)) / 10.0);
  }

  private String slowDisk(int units) {
    String target = backend.equals("backend") ? "backend-0" : "role:" + backend;
    return "node disk --fault slow --latency %s --nodes %s".formatted(holdTime(units), target);
  }

  private String holdTime(int units) {
    return Math.round(1e6 * holdSeconds(units)) + "us";
  }

  /** By Little's law, how long a request must hold one of some units to cause the load. */
  private double holdSeconds(int units) {
    return load * units / apiRate();
  }

  private double apiRate() {
    return rate * percentToApi / 100.0;
  }

  private String template(String fault) {
    List<String> graph = graph();
    return """
        name: bottleneck
        duration: %ds
        topology: { nodes: %s }
        services:
          default: { work: %s }
          graph: %s
          edges:
            - { from: web, to: api, timeout: %s, retry: { attempts: %d }, breaker: { enabled: %s } }
            - { from: api, to: %s, timeout: %s, retry: { attempts: %d }%s }
        workloads:
          - name: users
            target: services
            start: 12s
            open: { rate: %d/s<sample> }
            keys: { count: %d }
            requests: { timeout: %s }
        timeline: [{ at: %ds, for: %ds, fault: "chaos %s" }]
        %s
        """
        .formatted(
            FAULT_SECOND + FAULT_SECONDS + DRAIN_SECONDS,
            nodes,
            pick("2ms", "{ mean: 2ms, jitter: 1500us, distribution: lognormal }"),
            graph,
            pick("1s", "3s", "none"),
            pick(0, 0, 2),
            pick(false, false, false, true),
            backend,
            pick("500ms", "2s", "10s"),
            pick(0, 0, 1),
            edgeKeys,
            rate,
            keys,
            pick("2s", "10s"),
            FAULT_SECOND,
            FAULT_SECONDS,
            fault,
            String.join("\n", sections));
  }

  /** Completes the nodes, and returns the services in the order of their calls. */
  private List<String> graph() {
    List<String> graph = new ArrayList<>();
    if (random.nextBoolean()) {
      nodes.add("{ role: service, service: edge }");
      graph.add("{ name: edge, ingress: { routes: [{ to: web }] } }");
    }
    nodes.add("{ role: service, service: web, count: %d }".formatted(pick(1, 2)));
    graph.add(
        "{ name: web, runtime: %s, endpoints: [{ name: GET /, calls: [] }, { name: POST /, share: %d%%, calls: [api] }] }"
            .formatted(pick("none", "spring-boot", "go"), percentToApi));
    if (!hasPods) {
      nodes.add("{ role: service, service: api, count: %d }".formatted(apiInstances));
    }
    graph.add(
        "{ name: api, runtime: %s, endpoints: [{ name: POST /, calls: [%s] }]%s }"
            .formatted(pick("none", "go"), backend, apiKeys));
    graph.addAll(backends);
    return graph;
  }

  @SafeVarargs
  private <T> T pick(T... options) {
    return options[random.nextInt(options.length)];
  }
}
