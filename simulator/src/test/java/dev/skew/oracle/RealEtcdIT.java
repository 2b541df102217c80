package dev.skew.oracle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.testkit.Poll;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares metrics, etcdctl and the quota sequence with a real etcd 3.4 on loopback. */
class RealEtcdIT {

  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

  /** Identities, sizes and times, which differ between any two clusters. */
  private static final Pattern VARYING =
      Pattern.compile(
          "http://[\\w.-]+:\\d+|\\b\\d{7,}\\b|\\b[0-9a-f]{12,16}\\b|\\d+ kB|[\\d.]+[mµ]s|(?<=(Index|Term|term|Size|InUse)\"( : |:))\\d+|(?<=false, )\\d+, \\d+, \\d+");

  private static final List<String> COMMANDS =
      List.of(
          "put k v",
          "put k v2 --prev-kv",
          "put k v3 -w json --prev-kv",
          "put k2 v -w fields --prev-kv",
          "put k v4 -w fields --prev-kv",
          "put k",
          "put k v --lease=12",
          "get k",
          "get k --prefix -w fields",
          "get k --prefix -w json --limit=1",
          "get k k3 --keys-only",
          "get k --hex",
          "get k --rev=2 --print-value-only",
          "get k --from-key --order=descend",
          "get none -w json",
          "get k -w yaml",
          "get k --rev=99",
          "get",
          "get k --order=UP",
          "get k --sort-by=AGE",
          "get k --consistency=x",
          "get k --prefix --from-key",
          "get k --cert=a",
          "del k2 --prev-kv",
          "del none -w json",
          "del k --prefix -w json --prev-kv",
          "del",
          "lease list",
          "lease list -w json",
          "lease list -w table",
          "lease grant 100",
          "lease grant 1 -w json",
          "lease grant x",
          "lease revoke 12",
          "lease revoke x",
          "lease timetolive 12",
          "compact 3",
          "compaction 3",
          "compaction 99",
          "compaction",
          "compaction x",
          "get k --rev=2",
          "endpoint status",
          "endpoint status -w json",
          "endpoint status -w fields",
          "endpoint health --cluster",
          "endpoint health -w json",
          "endpoint health -w fields",
          "endpoint hashkv",
          "endpoint hashkv -w json",
          "endpoint hashkv -w fields",
          "member list",
          "member list -w json",
          "member list -w fields",
          "member remove 12",
          "member remove x",
          "member promote 12",
          "member promote",
          "member add",
          "member add a b",
          "member add a --peer-urls=foo",
          "member update 12",
          "move-leader 12",
          "move-leader",
          "move-leader x",
          "alarm list",
          "alarm list -w json",
          "alarm list -w table",
          "alarm disarm",
          "defrag",
          "snapshot save a.db",
          "snapshot save /none/a.db",
          "snapshot save",
          "snapshot status none.db",
          "snapshot status",
          "snapshot restore a.db --name=b --initial-cluster=a=http://localhost:2380");

  private String version = "";

  @BeforeEach
  void requireEtcd() throws Exception {
    RealTools.require("etcd");
    Process process = new ProcessBuilder("etcd", "--version").start();
    version =
        new String(process.getInputStream().readAllBytes(), UTF_8)
            .replaceFirst("(?s).*?Version: (\\S+).*", "$1");
    assumeTrue(version.startsWith("3.4."), "the comparison needs etcd 3.4, not " + version);
  }

  @Test
  void everySeriesHasTheRealNameTypeLabelsAndBuckets(@TempDir Path directory) throws Exception {
    String page =
        ScrapedScenario.of(
                scenario(3, "")
                    + """
        workloads: [{ name: w, target: consensus, open: { rate: 5/s }, mix: { write: 1, linearizable: 1 } }]
        timeline:
          - { at: 5s, fault: chaos raft move-leader --to etcd-0 }
          - { at: 10s, fault: chaos node crash --kind kill --nodes etcd-2 }
        """)
            .monitoring()
            .exporterPage("etcd-0:2379")
            .orElseThrow();
    Map<String, String> simulated = families(page);
    simulated.remove("raft_uncommitted_entries"); // an in-house metric

    try (RealEtcd etcd = new RealEtcd(directory, 3)) {
      Poll.until(() -> etcd.etcdctl("put k v").exitCode() == 0);
      Poll.until(() -> etcd.page("/metrics").contains("etcd_network_peer_round_trip_time_seconds"));
      etcd.kill(1);
      etcd.kill(2);
      Poll.until(() -> etcd.page("/metrics").contains("etcd_network_peer_sent_failures_total"));
      String real = etcd.page("/metrics");

      assertThat(simulated).hasSizeGreaterThan(55);
      Map<String, String> expected = families(real);

      assertThat(simulated.entrySet())
          .filteredOn(each -> !each.getValue().equals(expected.get(each.getKey())))
          .isEmpty();
      assertThat(calls(real)).containsAll(calls(page));
    }
  }

  @Test
  void etcdctlHasTheRealOutputErrorsAndExitCodes(@TempDir Path directory) throws Exception {
    try (RealEtcd etcd = new RealEtcd(directory, 1);
        SingleUserShell desk = desk("")) {
      Poll.until(() -> etcd.etcdctl("endpoint health").exitCode() == 0);

      SoftAssertions softly = new SoftAssertions();
      for (String command : COMMANDS) {
        softly
            .assertThat(transcript(line -> desk.type("etcdctl " + line), List.of(command)))
            .isEqualTo(transcript(etcd::etcdctl, List.of(command)));
      }
      softly.assertAll();
    }
  }

  @Test
  void aFullDatabaseNeedsCompactionDefragAndDisarm(@TempDir Path directory) throws Exception {
    try (RealEtcd etcd = new RealEtcd(directory, 1, "--quota-backend-bytes=65536");
        SingleUserShell desk = desk("consensus: { backend: { quota: 64KiB } }")) {
      Poll.until(() -> etcd.etcdctl("endpoint health").exitCode() == 0);

      String real = fillAndRecover(etcd::etcdctl);
      assertThat(real).contains("database space exceeded").endsWith("0\nOK\n");
      assertThat(fillAndRecover(line -> desk.type("etcdctl " + line))).isEqualTo(real);
    }
  }

  private static String fillAndRecover(Function<String, ShellAnswer> etcdctl) {
    String put = "put k " + "x".repeat(1_500);
    for (int i = 0; etcdctl.apply(put).exitCode() == 0; i++) {
      assertThat(i).isLessThan(200);
    }
    Poll.until(() -> !etcdctl.apply("alarm list").out().isEmpty());
    String full =
        transcript(
            etcdctl,
            List.of(
                "alarm list",
                "endpoint status",
                "endpoint health",
                "get k --keys-only",
                "put a b",
                "lease grant 5",
                "del k"));
    String revision =
        etcdctl.apply("get k -w json").out().replaceFirst("(?s).*\"revision\":(\\d+).*", "$1");
    assertThat(etcdctl.apply("compaction --physical " + revision).exitCode()).isZero();
    return full
        + transcript(
            etcdctl,
            List.of("alarm disarm", put, "defrag", "put a b", "alarm disarm", "alarm list", put));
  }

  private static String transcript(Function<String, ShellAnswer> etcdctl, List<String> commands) {
    StringBuilder text = new StringBuilder();
    for (String command : commands) {
      ShellAnswer answer = etcdctl.apply(command);
      String errors =
          answer
              .err()
              .lines()
              .filter(line -> !line.startsWith("{\"level\":\"info\""))
              .map(line -> "stderr: " + line.replaceFirst("^\\{.*\"error\":", "") + "\n")
              .collect(joining());
      text.append("$ %.60s -> %d\n".formatted(command, answer.exitCode()))
          .append(VARYING.matcher(errors + answer.out()).replaceAll("_"));
    }
    return text.toString();
  }

  /** The type, label names and bucket bounds of each metric on a page. */
  private static Map<String, String> families(String page) {
    Map<String, Set<String>> facts = new TreeMap<>();
    Set<String> current = new TreeSet<>();
    for (String line : page.lines().toList()) {
      if (line.startsWith("# TYPE ")) {
        String[] words = line.split(" ", -1);
        current = new TreeSet<>(List.of(words[3]));
        facts.put(words[2], current);
      } else if (!line.startsWith("#")) {
        for (MatchResult label : LABEL.matcher(line).results().toList()) {
          boolean isBound = label.group(1).equals("le") && !label.group(2).equals("+Inf");
          current.add(isBound ? "le=" + Double.parseDouble(label.group(2)) : label.group(1));
        }
      }
    }
    Map<String, String> families = new TreeMap<>();
    facts.forEach((name, each) -> families.put(name, each.toString()));
    return families;
  }

  /** The service, method, type and code of each counted call. */
  private static List<List<String>> calls(String page) {
    return page.lines()
        .filter(line -> line.startsWith("grpc_server_handled_total"))
        .map(line -> LABEL.matcher(line).results().map(MatchResult::group).sorted().toList())
        .toList();
  }

  private String scenario(int members, String sections) {
    return """
        name: real
        duration: 70s
        topology: { nodes: [{ role: etcd, count: %d, version: %s }, { role: client }] }
        %s
        """
        .formatted(members, version, sections);
  }

  private SingleUserShell desk(String sections) {
    return new SingleUserShell(
        RunRequest.of(TestScenarios.read(scenario(1, sections)), 1),
        5 * SimTime.SECOND,
        List.of(),
        RunListener.NONE);
  }
}
