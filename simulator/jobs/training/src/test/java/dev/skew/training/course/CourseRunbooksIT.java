package dev.skew.training.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.drill.DrillOutcome;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.runbook.Condition;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.runbook.Step;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.testkit.Soak;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A trainee who types the commands of the right branch of a runbook resolves the drill. */
@Tag(Soak.LONG)
class CourseRunbooksIT {

  private static final String PEER =
      "PEER=etcd-0; [ $NODE = etcd-0 ] && PEER=etcd-1; HEALTHY=$PEER";
  private static final String PEERS =
      "PEERS=$(seq 0 2 | sed s/^/${NODE%-*}-/ | grep -v $NODE | xargs)";
  private static final String LEADERLESS = nodeWith("etcd_server_has_leader == 0") + PEERS;
  private static final String PRIMARY =
      nodeWith("last_over_time(mysql_global_variables_read_only[5m]) == 0")
          + "PRIMARY=$NODE; "
          + PEERS
          + "; OTHER=${PEERS% *}; ";
  private static final String SOURCE =
      "OLD=$(mysql -h $NODE -e 'SHOW REPLICA STATUS\\G' | awk '/ Source_Host/ {print $2}'); NODE=$OLD; "
          + PEERS;
  private static final String LAGGING =
      nodeWith("topk(1, mysql_slave_status_seconds_behind_master)");
  private static final String SUCCESSOR =
      "NEW=${PEERS% *} OTHER=${PEERS#* } SPARE=mysql-3; last() { mysql -h $1 -Nse 'SELECT @@gtid_executed' | grep -o \"$OLD:[0-9-]*\" | sed s/.*-//; }; [ $(last $NEW) -ge $(last $OTHER) ] || { NEW=$OTHER OTHER=${PEERS% *}; }";
  private static final String LEADER = "NODE=$(patronictl dsn | grep -o 'postgres-[0-9]'); ";
  private static final String MEMBER =
      PEER + "; ID=$(etcdctl --endpoints=$PEER:2379 member list | grep $NODE | cut -d, -f1)";
  private static final String LARGEST =
      "PID=$(ssh $NODE ps aux --sort=-%mem | awk 'NR == 2 {print $2}')";
  private static final String READER =
      "PID=$(ssh $NODE ps aux | awk '$1 == \"app\" && $8 ~ /D/ {print $2}')";
  private static final String BIG_FILE =
      "FILE=$(ssh $NODE sudo find /var -type f -size +50M | grep -vE '/member/|binlog')";
  private static final String THIRD_LATEST =
      "SERVICE=auth REVISION=$(kubectl rollout history deploy/auth | grep -o '^[0-9]*' | tail -3 | head -1)";
  private static final String FLOODED =
      "NODE=$(promql 'node_nf_conntrack_entries > 260000' | grep -o 'etcd-[0-9]'); PID=$(ssh $NODE sudo ss -tnp | grep -v etcd | grep -o 'pid=[0-9]*' | sort | uniq -c | sort -n | tail -1 | cut -d= -f2)";
  private static final String DOWN =
      "DOWN=$(promql 'up{job=\"etcd\"} == 0' | grep -o 'etcd-[0-9]' | xargs); SURVIVOR=$(seq 0 2 | sed s/^/etcd-/ | grep -vE ${DOWN// /|})";
  private static final String STALE =
      "NODE=$(etcdctl endpoint status --cluster | awk -F', ' '$5 == \"true\" {print $7, $1}' | sort -n | head -1 | grep -o 'etcd-[0-9]'); POD=$NODE";
  private static final String SIDES =
      "KEEP=etcd-0 OTHER=etcd-3 MINORITY='etcd-3 etcd-4' PREFIX=east-";
  private static final String BLOCKER =
      "ID=$(mysql -h $NODE -Nse 'SELECT blocking_pid FROM sys.innodb_lock_waits WHERE blocking_query IS NULL LIMIT 1')";

  private static final String SCHEMA_BLOCKER =
      "ID=$(mysql -h $NODE -Nse \"SELECT blocking_pid FROM sys.schema_table_lock_waits WHERE waiting_lock_type = 'EXCLUSIVE' AND blocking_pid <> waiting_pid\")";
  private static final String LOG =
      BIG_FILE + "; PID=$(ssh $NODE sudo lsof -t $FILE) UNIT=${NODE%-*}";

  private static final String OLDEST =
      "OLDEST=/var/lib/mysql/$(ssh $NODE sudo ls /var/lib/mysql | grep -m1 binlog.0)";

  private static final String OLDEST_SESSION =
      LEADER
          + "PID=$(psql -h $NODE -Atc 'SELECT pid FROM pg_stat_activity ORDER BY xact_start LIMIT 1')";
  private static final String BLOCKED =
      "QUEUE=emails CONSUMER=mailer PARTITION=$(queuectl list | awk 'NR > 1 && $5 {print $2}')";
  private static final String SKEWED =
      "CALLEE=auth NODE=$(promql 'abs(node_time_seconds - timestamp(node_time_seconds)) > 1' | grep -m1 -oP 'instance=\"\\K[^:]+')";
  private static final String SILENT_CLIENT =
      "CLIENT=$(promql 'topk(1, increase(client_lock_leases_expired_total[5m]))' | grep -om1 'client-[0-9]')";
  private static final String DATABASES = "; HOSTS='postgres-0 postgres-1 postgres-2'";
  private static final String CLOCKS = "SOURCE=ntp-a OTHER=ntp-b HOSTS='etcd-0 etcd-1 etcd-2'";

  /** The repairs that the runbook several-faults lists, after all faults have started. */
  private static final String REPAIRS =
      """
      sleep 240
      for n in $(promql 'etcd_server_has_leader == 0' | grep -o 'etcd-[0-9]'); do ssh $n sudo iptables -F; done
      for n in $(promql 'abs(node_time_seconds - timestamp(node_time_seconds)) > 0.1' | grep -o 'store-[0-9]'); do ssh $n sudo systemctl restart ntp; done
      kubectl rollout undo statefulset/store; kubectl rollout status statefulset/store
      n=$(promql 'topk(1, sum by (node) (store_accusations_total))' | grep -o 'store-[0-9]')
      kubectl delete pvc/data-$n pod/$n; nodetool -h $n repair
      """;

  private static final Pattern BAD_COMMAND =
      Pattern.compile("(?i)not supported|not found|usage:|syntax|unknown|unrecognized|invalid");

  /**
   * @param variables a script that sets what the trainee would fill in
   * @param choices the branches to take
   * @param runbook the one to which that of the drill leads; empty for that of the drill
   */
  private record Walkthrough(
      String drill, String cause, String variables, List<String> choices, String runbook) {

    Walkthrough(String drill, String cause, String variables, String... choices) {
      this(drill, cause, variables, List.of(choices), "");
    }

    Walkthrough in(String other) {
      return new Walkthrough(drill, cause, variables, choices, other);
    }

    @Override
    public String toString() {
      return drill + " " + cause;
    }
  }

  private static final List<Walkthrough> WALKS =
      List.of(
          new Walkthrough("member-down", "killed", "", "failed"),
          new Walkthrough("member-down", "frozen", "", "active"),
          new Walkthrough("member-down", "power", "", "no SSH"),
          new Walkthrough("member-stays-down", "machine", MEMBER + "; NEW=etcd-3", "replace"),
          new Walkthrough(
              "member-stays-down",
              "data-directory",
              MEMBER + "; NEW=$NODE",
              "exits at start",
              "replace"),
          new Walkthrough(
              "member-stays-down", "owner", PEER, "exits at start", "error listing data dir"),
          new Walkthrough("no-leader", "firewall", LEADERLESS, "DROP rules"),
          new Walkthrough("no-leader", "qdisc", LEADERLESS, "netem"),
          new Walkthrough(
              "no-leader",
              "cable",
              nodeWith("node_network_transmit_errs_total > 0"),
              "interface errors"),
          new Walkthrough("no-leader", "peer-firewall", LEADERLESS, "all clean", "rules on peers"),
          new Walkthrough("no-leader", "switch", LEADERLESS, "all clean", "peers clean"),
          new Walkthrough("filesystem-alert", "log", LOG),
          new Walkthrough("slow-commits", "backup", READER, "busy process"),
          new Walkthrough("slow-commits", "failing-disk", "", "no process"),
          new Walkthrough("memory-alert", "agent", LARGEST, "an agent"),
          new Walkthrough("memory-alert", "server", "", "the server", "few clients"),
          new Walkthrough(
              "memory-alert", "watchers", "CLIENT=cache-sync", "the server", "many watchers"),
          new Walkthrough("future-timestamps", "set-by-hand", ""),
          new Walkthrough("requests-time-out", "conntrack", FLOODED, "of a host"),
          new Walkthrough(
              "requests-time-out",
              "watchers",
              "CLIENT=cache-sync",
              "of the server",
              "many watchers"),
          new Walkthrough(
              "requests-time-out",
              "server-descriptors",
              nodeWith("process_open_fds > 60000"),
              "of the server",
              "few clients"),
          new Walkthrough("cluster-unavailable", "power", DOWN, "no SSH"),
          new Walkthrough("cluster-unavailable", "data-directories", DOWN, "data gone"),
          new Walkthrough("tls-errors", "one-member", "", "expired"),
          new Walkthrough("tls-errors", "clock-ahead", "", "valid"),
          new Walkthrough("tls-errors", "time-server", "", "valid", "still wrong"),
          new Walkthrough("writes-rejected", "running-import", "JOB=bulk-import", "equal quotas"),
          new Walkthrough(
              "writes-rejected",
              "low-quota",
              nodeWith("bottomk(1, etcd_server_quota_backend_bytes)") + PEER,
              "one lower quota"),
          new Walkthrough("two-leaders", "firewall", STALE, "DROP rules"),
          new Walkthrough(
              "two-clusters",
              "west-firewall",
              SIDES + " NODE=etcd-3 PEERS='etcd-0 etcd-1 etcd-2'",
              "all clean",
              "rules on peers"),
          new Walkthrough("all-clocks-wrong", "wrong-source", CLOCKS, "wrong or silent"),
          new Walkthrough("all-clocks-wrong", "stepped", CLOCKS),
          new Walkthrough("bad-night", "firewall", REPAIRS),
          new Walkthrough("final-exam", "firewall", REPAIRS),
          new Walkthrough("statements-wait", "row-locks", PRIMARY + BLOCKER, "row lock"),
          new Walkthrough(
              "statements-wait",
              "metadata-lock",
              PRIMARY + SCHEMA_BLOCKER,
              "no rows",
              "metadata lock"),
          new Walkthrough(
              "statements-wait",
              "stalled-disk",
              PRIMARY,
              "no rows",
              "handler commit",
              "no process"),
          new Walkthrough("stale-reads", "delay", LAGGING, "delay"),
          new Walkthrough(
              "stale-reads",
              "row-locks",
              LAGGING
                  + "ID=$(mysql -h $NODE -Nse 'SELECT blocking_pid FROM sys.innodb_lock_waits')",
              "a blocker",
              "row lock"),
          new Walkthrough("stale-reads", "full-disk", LAGGING + LOG, "no space"),
          new Walkthrough("stale-reads", "disk", LAGGING, "none of these", "no process"),
          new Walkthrough("replication-stopped", "applier", "PRIMARY=mysql-0"),
          new Walkthrough(
              "replication-stopped", "purged", "PRIMARY=mysql-0", "error 1236, 1032 or 1062"),
          new Walkthrough(
              "replication-stopped", "firewall", "PRIMARY=mysql-0", "connecting", "DROP rules"),
          new Walkthrough(
              "mysql-unreachable",
              "leak",
              "FULL=$NODE; " + PRIMARY + "NODE=$FULL ACCOUNT=reports",
              "a job has most"),
          new Walkthrough("mysql-unreachable", "frozen", "", "no answer"),
          new Walkthrough(
              "commits-hang", "retention", PRIMARY + OLDEST + " KEEP=20", "binary logs"),
          new Walkthrough("commits-hang", "archive", PRIMARY + BIG_FILE, "another file"),
          new Walkthrough("commits-hang", "archive", PRIMARY + BIG_FILE, "a file to keep"),
          new Walkthrough(
              "commits-hang",
              "no-acknowledgment",
              PRIMARY,
              "free space",
              "semi-sync ACK",
              "DROP rules"),
          new Walkthrough(
              "primary-down", "process", nodeWith("mysql_up == 0") + "OLD=$NODE", "server stopped"),
          new Walkthrough("primary-down", "firewall", SOURCE, "server running", "DROP rules"),
          new Walkthrough("primary-down", "machine", SOURCE + "; " + SUCCESSOR, "host dead"),
          new Walkthrough("orders-stall", "lock-queue", OLDEST_SESSION, "idle in transaction"),
          new Walkthrough("orders-stall", "table-rewrite", OLDEST_SESSION, "active"),
          new Walkthrough("orders-stall", "bad-plan", LEADER, "no old transaction", "scans"),
          new Walkthrough("wal-grows", "slot", "SLOT=search_index", "slot without a consumer"),
          new Walkthrough("wal-grows", "archive", "", "archiving fails"),
          new Walkthrough(
              "wal-grows",
              "firewall",
              "STANDBY=$(alerts | grep -om1 'postgres_[0-9]' | tr _ -); NODE=$STANDBY",
              "slot of a standby",
              "disk idle",
              "DROP rules"),
          new Walkthrough("primary-in-doubt", "quorum", DOWN + DATABASES, "etcd is down"),
          new Walkthrough("primary-in-doubt", "frozen-etcd", DOWN + DATABASES, "etcd is down"),
          new Walkthrough(
              "primary-in-doubt",
              "frozen",
              nodeWith("up{job=\"patroni\"} == 0") + "true" + DATABASES,
              "a Patroni is down"),
          new Walkthrough("primary-in-doubt", "paused", "true" + DATABASES, "maintenance mode"),
          new Walkthrough("slow-reads", "disabled", "", "not running"),
          new Walkthrough("slow-reads", "throttled", "", "low throughput"),
          new Walkthrough("replicas-disagree", "values", "", "accused"),
          new Walkthrough(
              "replicas-disagree", "frozen", nodeWith("up == 0"), "not accused", "state T"),
          new Walkthrough("double-charges", "shipping-release", "CALLEE=shipping", "new revision"),
          new Walkthrough(
              "double-charges",
              "payments-provider",
              "CALLEE=payments CALLER=checkout TIMEOUT=1s",
              "no change"),
          new Walkthrough("counts-go-back", "pauses", SILENT_CLIENT, "clean"),
          new Walkthrough("counts-go-back", "packet-loss", SILENT_CLIENT, "lossy or slow"),
          new Walkthrough("counts-go-back", "latency", SILENT_CLIENT, "lossy or slow"),
          new Walkthrough("timeouts-everywhere", "load", "SERVICE=database RATE=22", "extra load"),
          new Walkthrough(
              "timeouts-everywhere", "catalog-setting", "SERVICE=catalog", "new revision"),
          new Walkthrough(
              "timeouts-everywhere",
              "catalog-budget",
              "SERVICE=catalog ENTRY=gateway TIMEOUT=3s",
              "neither"),
          new Walkthrough("checkout-errors", "stock-release", "SERVICE=stock", "latest revision")
              .in("bad-change"),
          new Walkthrough(
                  "checkout-errors", "rotated-key", "WORKLOAD=deploy/orders SECRET=payments")
              .in("stale-secret"),
          new Walkthrough("cart-errors", "buried-release", THIRD_LATEST, "earlier revision")
              .in("bad-change"),
          new Walkthrough("cart-errors", "service-selector", "NAME=cart", "labels differ")
              .in("missing-endpoints"),
          new Walkthrough("errors-in-waves", "tight-limit", "WORKLOAD=deploy/web")
              .in("broken-rollout"),
          new Walkthrough("pages-unavailable", "cart-readiness", "WORKLOAD=deploy/cart")
              .in("broken-rollout"),
          new Walkthrough(
              "pages-unavailable",
              "stock-variable",
              "SERVICE=stock WORKLOAD=deploy/stock",
              "pods fail"),
          new Walkthrough(
                  "deploy-outage",
                  "new-quota",
                  "QUOTA=pod-limit RESOURCE=pods AMOUNT=40 WORKLOAD=deploy/stock")
              .in("pod-quota"),
          new Walkthrough(
                  "deploy-outage",
                  "forgotten-preview",
                  "QUOTA=compute RESOURCE=requests.cpu AMOUNT=10 WORKLOAD=deploy/cart; kubectl patch resourcequota compute -p '{\"spec\":{\"hard\":{\"requests.memory\":\"10Gi\"}}}'")
              .in("pod-quota"),
          new Walkthrough("shop-unreachable", "expired-certificate", "", "expired or expiring")
              .in("ingress-certificate"),
          new Walkthrough(
                  "shop-unreachable",
                  "dns-record",
                  "INGRESS=ingress HOST=shop.example.com",
                  "unknown host")
              .in("ingress-certificate"),
          new Walkthrough("slow-pages", "throttled-web", "WORKLOAD=deploy/web")
              .in("broken-rollout"),
          new Walkthrough(
                  "requests-hang",
                  "leaking-release",
                  "SERVICE=cart REVISION=$(kubectl rollout history deployment/cart | awk '/^[0-9]/ {print $1}' | tail -3 | head -1)",
                  "new revision")
              .in("pool-exhaustion"),
          new Walkthrough("requests-hang", "cart-leak", "SERVICE=cart", "leak")
              .in("pool-exhaustion"),
          new Walkthrough(
                  "requests-hang",
                  "bad-plan",
                  "SERVICE=orders PRIMARY=postgres-0",
                  "slow statements")
              .in("pool-exhaustion"),
          new Walkthrough(
                  "requests-hang", "open-transaction", OLDEST_SESSION, "idle in transaction")
              .in("postgres-locks"),
          new Walkthrough(
                  "products-time-out",
                  "flushed",
                  "ORIGIN=catalog REPLICAS=6",
                  "cold with room to scale")
              .in("cache-stampede"),
          new Walkthrough(
                  "products-time-out", "flushed", "ENTRY=ingress SHARE=30%", "cold without room")
              .in("cache-stampede"),
          new Walkthrough(
                  "products-time-out",
                  "wrong-address",
                  "CACHE=cache CALLER=web VARIABLE=CACHE_HOST",
                  "no lookups")
              .in("cache-stampede"),
          new Walkthrough("checkouts-refused", "bad-message", BLOCKED, "one message")
              .in("poison-message"),
          new Walkthrough(
                  "checkouts-refused", "consumer-release", "CONSUMER=mailer", "new revision")
              .in("poison-message"),
          new Walkthrough(
                  "checkouts-refused", "no-consumer", "KIND=deployment NAME=mailer", "no workload")
              .in("missing-endpoints"),
          new Walkthrough("healthy-pods", "more-calls", "CALLER=orders", "new revision")
              .in("dependency-outage"),
          new Walkthrough(
                  "healthy-pods",
                  "lower-limit",
                  "CALLER=orders DEPENDENCY=payments ERROR=429",
                  "no change")
              .in("dependency-outage"),
          new Walkthrough(
                  "healthy-pods",
                  "slow-provider",
                  "CALLER=web DEPENDENCY=reviews VARIABLE=REVIEWS_TIMEOUT",
                  "optional call")
              .in("dependency-outage"),
          new Walkthrough(
                  "healthy-pods", "name", "CALLER=orders DEPENDENCY=payments", "failed lookups")
              .in("dependency-outage"),
          new Walkthrough(
                  "browsing-only",
                  "stock-stale",
                  "SERVICE=stock PRIMARY=postgres-1",
                  "read-only errors")
              .in("failed-writes"),
          new Walkthrough(
                  "browsing-only",
                  "no-failover",
                  "SERVICE=stock PRIMARY=postgres-1 NODE=postgres-0",
                  "no leader")
              .in("failed-writes"),
          new Walkthrough(
                  "browsing-only",
                  "no-standby",
                  "SERVICE=stock PRIMARY=postgres-0 NODE=postgres-1",
                  "SyncRep")
              .in("failed-writes"),
          new Walkthrough(
                  "sporadic-errors",
                  "signing-key",
                  "CALLEE=auth CALLER=web VARIABLE=AUTH_KEY_ID",
                  "invalid credentials")
              .in("rejected-tokens"),
          new Walkthrough("sporadic-errors", "large-jump", SKEWED, "expired or early")
              .in("rejected-tokens"),
          new Walkthrough("sporadic-errors", "oscillator", SKEWED, "offset returns")
              .in("rejected-tokens"));

  static Stream<Walkthrough> walks() {
    String drills = System.getProperty("skew.drill");
    return drills == null
        ? WALKS.stream().limit(Soak.ENABLED ? Long.MAX_VALUE : 1)
        : WALKS.stream().filter(walk -> walk.drill().matches(drills));
  }

  private static String nodeWith(String query) {
    return "NODE=$(promql '%s' | grep -om1 'instance=.[a-z]*-[0-9]' | cut -c11-); "
        .formatted(query);
  }

  /** The steps of the chosen branches, with those of the runbooks that they refer to. */
  private static Stream<Step> steps(Runbook runbook, Walkthrough walk) {
    return runbook.steps().stream()
        .filter(step -> step.answer().isEmpty() || walk.choices().contains(step.answer()))
        .flatMap(
            step ->
                RunbookPack.standard().stream()
                    .filter(other -> step.command().equals("runbook " + other.name()))
                    .findFirst()
                    .map(other -> steps(other, walk))
                    .orElseGet(() -> Stream.of(step)));
  }

  @Test
  void everyDrillHasAWalkthroughAndNoRunbookUsesChaos() {
    for (CourseDrill drill : Course.standard().drills()) {
      assertThat(WALKS).extracting(Walkthrough::drill).contains(drill.name());
      assertThat(drill.runbook().orElseThrow().steps())
          .noneMatch(step -> step.command().contains("chaos"));
    }
  }

  @Test
  void theTriageLinksOnlyRunbooksThatExist() {
    List<String> linked =
        Course.standard().drills().get(0).runbook().orElseThrow().steps().stream()
            .map(Step::command)
            .filter(line -> line.startsWith("runbook "))
            .map(line -> line.substring("runbook ".length()))
            .toList();

    assertThat(RunbookPack.standard()).extracting(Runbook::name).containsAll(linked);
    assertThat(linked).contains("bad-change", "pod-quota", "failed-writes");
  }

  @ParameterizedTest
  @MethodSource("walks")
  void theRunbookResolvesTheDrill(Walkthrough walk) throws Exception {
    CourseDrill drill = Course.standard().find(walk.drill()).orElseThrow();
    long seed =
        LongStream.range(0, 10)
            .filter(each -> drill.scenario().cause(each).orElseThrow().equals(walk.cause()))
            .findFirst()
            .orElseThrow();
    Runbook runbook =
        RunbookPack.standard().stream()
            .filter(each -> each.name().equals(walk.runbook()))
            .findFirst()
            .or(drill::runbook)
            .orElseThrow();
    List<Step> steps = steps(runbook, walk).toList();
    String commands =
        steps.stream()
            .map(Step::command)
            .map(line -> line.startsWith("SELECT") ? "sql '" + line + "'" : line)
            .collect(Collectors.joining("\n"));

    // The page then supplies the host that the trainee would look up.
    String text = drill.text().replace("perJobAlerts: true", "perJobAlerts: false");

    PlayedDrill played =
        Responder.read("walk", walk.variables() + "\n" + commands)
            .play(RunRequest.of(ScenarioReader.read(walk.drill(), text), seed))
            .drill();

    assertThat(played.score().outcome().map(DrillOutcome::isResolved))
        .as(() -> CourseDrillsIT.describe(played))
        .contains(true);
    assertThat(played.score().outcome().map(each -> each.harm().mark().medal()))
        .as(() -> CourseDrillsIT.describe(played))
        .contains(Medal.GOLD);
    assertThat(played.answers()).noneMatch(each -> BAD_COMMAND.matcher(each.answer().err()).find());
    assertThat(steps.stream().flatMap(step -> step.done().stream()))
        .as(() -> "the actions that complete a step, in " + played.request().commands())
        .allMatch(
            condition ->
                !(condition instanceof Condition.Performed did)
                    || played.request().commands().stream()
                        .anyMatch(each -> each.line().startsWith(did.action())));
  }
}
