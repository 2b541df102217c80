package dev.skew.world.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Invocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks Jepsen's histories of one register of a real etcd, if available. {@code
 * SKEW_JEPSEN_HISTORIES} names a directory with the files of Porcupine's {@code test_data/jepsen},
 * and with {@code expected.txt}, whose lines have a file's number and {@code true} or {@code
 * false}.
 */
class JepsenHistoriesTest {

  private static final String HISTORIES_VARIABLE = "SKEW_JEPSEN_HISTORIES";
  private static final String KEY = "register";
  private static final Pattern LINE =
      Pattern.compile(
          "INFO\\s+jepsen.util - (?<process>\\d+)\\s+:(?<type>\\w+)\\s+:(?<function>\\w+)\\s+"
              + "\\[?(?<value>[^\\s\\]]+)(?: (?<next>\\d+)])?");

  @Test
  void theHistoriesOfARealEtcdGetTheirKnownVerdicts() throws IOException {
    Path directory = directory();
    Map<String, Verdict> known = new TreeMap<>();
    Map<String, Verdict> found = new TreeMap<>();

    for (String line : Files.readAllLines(directory.resolve("expected.txt"))) {
      String[] words = line.split(" ", 2);
      String file = "etcd_%03d.log".formatted(Integer.parseInt(words[0]));
      known.put(file, Boolean.parseBoolean(words[1]) ? Verdict.PASSED : Verdict.FAILED);
      found.put(file, verdictOn(Files.readAllLines(directory.resolve(file))));
    }

    assertThat(found).hasSize(102).isEqualTo(known);
  }

  @Test
  void aWriteThatTimedOutCanTakeEffectLaterButCannotBeUndone() {
    String log =
        """
        INFO  jepsen.util - 0 :invoke :write 1
        INFO  jepsen.util - 0 :info :write :timed-out
        INFO  jepsen.util - 1 :invoke :read nil
        INFO  jepsen.util - 1 :ok :read nil
        INFO  jepsen.util - 1 :invoke :cas [1 2]
        INFO  jepsen.util - 1 :ok :cas [1 2]
        INFO  jepsen.util - 1 :invoke :read nil
        INFO  jepsen.util - 1 :ok :read %s
        """;

    assertThat(verdictOn(log.formatted("2").lines().toList())).isEqualTo(Verdict.PASSED);
    assertThat(verdictOn(log.formatted("1").lines().toList())).isEqualTo(Verdict.FAILED);
  }

  private static Path directory() {
    String directory = Objects.requireNonNullElse(System.getenv(HISTORIES_VARIABLE), "");
    assumeTrue(
        !directory.isEmpty() && Files.isDirectory(Path.of(directory)),
        "SKIPPED: the checker is NOT tested on Jepsen's histories, since "
            + HISTORIES_VARIABLE
            + " is not a directory");
    return Path.of(directory);
  }

  private static Verdict verdictOn(List<String> log) {
    HistoryScript script = HistoryScript.ofConsensus();
    Map<String, Invocation> open = new HashMap<>();
    for (String text : log) {
      Matcher line = LINE.matcher(text);
      assertThat(line.matches()).as("the format of '%s'", text).isTrue();
      if (line.group("type").equals("invoke")) {
        open.put(line.group("process"), script.begin("a", operationOf(line)));
      } else {
        Invocation invocation = Objects.requireNonNull(open.remove(line.group("process")), text);
        script.end(invocation, outcomeOf(line), resultOf(line));
      }
    }
    return script.report(CheckKind.LINEARIZABILITY).verdict();
  }

  private static Operation operationOf(Matcher line) {
    return switch (line.group("function")) {
      case "read" -> new Operation.Get(KEY, Consistency.LINEARIZABLE);
      case "write" -> new Operation.Put(KEY, line.group("value"));
      case "cas" -> new Operation.CompareAndSet(KEY, line.group("value"), line.group("next"));
      default -> throw new AssertionError("unknown function in " + line.group());
    };
  }

  private static Outcome outcomeOf(Matcher line) {
    return switch (line.group("type")) {
      case "ok" -> Outcome.OK;
      case "fail" -> Outcome.FAILED;
      case "info" -> Outcome.UNKNOWN;
      default -> throw new AssertionError("unknown type in " + line.group());
    };
  }

  private static String[] resultOf(Matcher line) {
    boolean hasValue =
        line.group("function").equals("read")
            && outcomeOf(line) == Outcome.OK
            && !line.group("value").equals("nil");
    return hasValue ? new String[] {line.group("value")} : new String[0];
  }
}
