package dev.skew.rehearse.shell.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class TextToolsIT {

  private static final String SCENARIO =
      """
      name: text
      start: 2026-11-01T09:00:00Z
      duration: 5m
      topology:
        nodes:
          - { role: etcd, count: 3 }
      """;

  private static final Map<String, String> FILES =
      Map.of(
          "pods",
          """
          NAME      READY   STATUS             RESTARTS   AGE
          etcd-0    1/1     Running            0          12m
          etcd-1    0/1     CrashLoopBackOff   10         3h
          store-0   1/1     Running            3          12m
          store-1   0/1     Pending            0          2d
          mysql-0   1/1     Running            9          45m""",
          "numbers",
          "9\n10\n-3\n2.5\n10\n100",
          "sizes",
          "1.5G\n900M\n12K\n3\nv1.10\nv1.9",
          "status",
          "http://etcd-0:2379, 20 kB, true\nhttp://etcd-1:2379, 3 MB, false",
          "data",
          """
          {"none": null, "empty": [], "members": [{"name": "a", "up": true, "lag": 0.25},
           {"name": "b", "up": false, "lag": 12}, {"name": "c", "up": true, "lag": 3}]}""");

  private final SingleUserShell session;

  TextToolsIT() throws ScenarioException {
    RunRequest request = RunRequest.of(ScenarioReader.read("text.yaml", SCENARIO), 1);
    session = new SingleUserShell(request, 10 * SimTime.SECOND, List.of(), RunListener.NONE);
    FILES.forEach((name, text) -> session.type("echo '" + text + "' | tee " + name));
  }

  @AfterAll
  void close() {
    session.close();
  }

  @Test
  void outputAndExitCodesAreThoseOfTheRealPrograms(@TempDir Path directory) throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "bash is not installed");
    assumeTrue(
        bash(directory, "sed --version && type jq awk column rev diff && echo found")
            .endsWith("found\n"),
        "the GNU tools, jq, awk, column or rev are not installed");
    for (Map.Entry<String, String> file : FILES.entrySet()) {
      Files.writeString(directory.resolve(file.getKey()), file.getValue() + "\n");
    }
    List<String> corpus;
    try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("corpus.txt"))) {
      corpus = Lines.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }

    String script = String.join("; printf 'exit %d\\0' $?\n", corpus) + "; printf 'exit %d' $?";
    List<String> expected = Lines.split(bash(directory, script), "\0");

    SoftAssertions softly = new SoftAssertions();
    for (int i = 0; i < corpus.size(); i++) {
      ShellAnswer answer = session.type(corpus.get(i));
      softly
          .assertThat(answer.out() + "exit " + answer.exitCode())
          .as("%s%n%s", corpus.get(i), answer.err())
          .isEqualTo(expected.get(i));
    }
    softly.assertAll();
  }

  private static String bash(Path directory, String script) throws Exception {
    ProcessBuilder builder = new ProcessBuilder("/bin/bash", "-c", script);
    builder.environment().put("LC_ALL", "C");
    Process process =
        builder
            .directory(directory.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    process.getOutputStream().close();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return out;
  }

  @Test
  void jqKeepsSixtyFourBitIntegersExact() {
    String ids = "echo '[18446744073709551615, 18446744073709551614]' | jq -c ";

    assertThat(session.type(ids + "'.[0] == .[1], .[0] - .[1], unique, (.[0] | tostring)'").text())
        .isEqualTo(
            "false\n1\n[18446744073709551614,18446744073709551615]\n\"18446744073709551615\"\n");
    assertThat(session.type(ids + "'index(.[1]), map(. == 18446744073709551614)'").text())
        .isEqualTo("1\n[false,true]\n");
  }

  @Test
  void jqFindsTheLeaderAndCountsMembers() {
    String leader = "jq -r '.[] | select(.Status.leader == .Status.header.member_id) | .Endpoint'";

    assertThat(session.type("etcdctl endpoint status --cluster -w json | " + leader).out())
        .matches("http://etcd-\\d:2379\n");
    assertThat(session.type("etcdctl member list -w json | jq '.members | length'").out())
        .isEqualTo("3\n");
  }

  @Test
  void jqAcceptsIfWithoutElse() {
    assertThat(
            session
                .type("jq -nc '[1, 2, 3] | map(if . == 1 then 7 elif . == 2 then 8 end)'")
                .text())
        .isEqualTo("[7,8,3]\n");
  }

  @Test
  void bcTruncatesToItsScale() {
    assertThat(
            session
                .type("echo '7 / 2; scale=2; x = 2 / 3; x; -1.5 * 1.55; 2 ^ 64; x < 1' | bc")
                .text())
        .isEqualTo("3\n.66\n-2.32\n18446744073709551616\n1\n");
  }

  @Test
  void programsSeeOnlyTheSimulatedClockEnvironmentAndFiles() {
    assertThat(session.type("jq -nr 'now | todate'").out()).startsWith("2026-11-01T09:0");
    assertThat(session.type("awk 'BEGIN {print strftime(\"%F\")}'").out())
        .isEqualTo("2026-11-01\n");
    assertThat(session.type("export A=b; jq -nr 'env.A, $ENV.A'").out()).isEqualTo("b\nb\n");
    assertThat(session.type("cat pom.xml").err()).contains("No such file");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jq -n 'repeat(1)'",
        "jq -n 'def f: f; f'",
        "jq -n 'range(1e12)'",
        "jq -n 'try last(range(1e12)) catch 0'",
        "jq -n '\"x\" * 1e9'",
        "jq -n '.[1e9] = 1'",
        "jq -n 'setpath([1e9]; 1)'",
        "jq -n 'reduce range(99) as $i (1; [., .]) | tojson'",
        "jq -n 'reduce range(99) as $i (\"x\"; . + .)'",
        "awk 'BEGIN {while (1) n++}'",
        "awk 'BEGIN {for (;;) a[n++] = n}'",
        "awk 'BEGIN {s = \"x\"; while (1) s = s s}'",
        "awk 'function f() {f()} BEGIN {f()}'",
        "awk 'BEGIN {printf \"%999999999d\", 1}'",
        "awk '{$99999999 = 1}' pods",
        "echo '9 ^ 9 ^ 9' | bc",
        "sed ':a;ba' pods",
        "sed ':a;s/.*/&&/;ta' pods",
        "grep -E '((a{999}){999}){999}' pods"
      })
  void endlessAndHugeProgramsEndWithAnError(String line) {
    ShellAnswer answer = session.type(line);

    assertThat(answer.exitCode()).isNotZero();
    assertThat(answer.err()).containsPattern("stopped|too (big|large)|limited|nested");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      quoteCharacter = '`',
      textBlock =
          """
          awk 'BEGIN {system("date")}'      @ system()
          awk '{print | "sort"}' pods       @ a pipe inside an awk program
          awk '{print gensub(1, 2, 3)}' pods @ gensub
          jq -n 'import "a" as a; 1'        @ loading modules
          jq -n 'tostream'                  @ tostream
          grep '\\(a\\)\\1' pods            @ back-reference
          grep -P '(?<!a)b' pods            @ look-around
          sed 'e date' pods                 @ the command e
          """)
  void missingFeaturesAreNamed(String line, String feature) {
    assertThat(session.type(line).err()).contains(feature, "is not supported");
  }
}
