package dev.skew.rehearse.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.check.CheckOptions;
import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreOperationsTest {

  private static final NodeId CLIENT = new NodeId(1, "client-0");
  private static final NodeId SERVER = new NodeId(0, "db-0");

  private final StringBuilder text = new StringBuilder();
  private final StoreOperations store =
      new StoreOperations(
          "db",
          CheckOptions.forConsensus(),
          key -> !key.equals("counter"),
          new Processes(),
          new OpWriter(text));
  private long nowNanos;
  private long nextId;

  @Test
  void anOperationIsAnInvocationAndACompletionWithItsSession() {
    end(begin(3, read(Consistency.LINEARIZABLE)), Outcome.OK, "a");

    assertThat(text.toString())
        .isEqualTo(
            """
            {:index 0, :time 10, :type :invoke, :process 0, :f :read, :value ["db:k" nil], \
            :system "db", :id 0, :client "client-0", :session 3, :node "db-0", \
            :consistency :linearizable}
            {:index 1, :time 20, :type :ok, :process 0, :f :read, :value ["db:k" "a"], \
            :system "db", :id 0, :client "client-0", :session 3, :node "db-0", \
            :consistency :linearizable}
            """);
  }

  @Test
  void aSessionKeepsItsProcessUntilAWriteHasAnUnknownOutcome() {
    end(begin(0, put("a")), Outcome.FAILED);
    end(begin(0, read(Consistency.LINEARIZABLE)), Outcome.UNKNOWN);
    end(begin(0, put("b")), Outcome.UNKNOWN);
    end(begin(0, put("c")), Outcome.OK);

    assertThat(completions())
        .containsExactly(
            ":fail, :process 0, :f :write, :value [\"db:k\" \"a\"]",
            ":fail, :process 0, :f :read, :value [\"db:k\" nil]",
            ":info, :process 0, :f :write, :value [\"db:k\" \"b\"]",
            ":ok, :process 1, :f :write, :value [\"db:k\" \"c\"]");
  }

  @Test
  void overlappingOperationsAndOtherSessionsGetOtherProcesses() {
    Invocation first = begin(0, put("a"));
    end(begin(0, put("b")), Outcome.OK);
    end(first, Outcome.OK);
    end(begin(1, put("c")), Outcome.OK);

    assertThat(completions())
        .map(each -> each.substring(0, each.indexOf(", :f")))
        .containsExactly(":ok, :process 1", ":ok, :process 0", ":ok, :process 2");
  }

  @Test
  void everyKindOfWriteIsAnOperationOnOneRegister() {
    end(begin(0, new Operation.Delete("k")), Outcome.OK);
    end(begin(0, new Operation.CompareAndSet("k", null, "a")), Outcome.OK);
    end(begin(0, new Operation.CompareAndSet("k", "b", "c")), Outcome.FAILED, "a");
    List<Operation.Put> puts = List.of(put("d"), new Operation.Put("other", "e"), put("f"));
    end(begin(0, new Operation.Transaction(puts)), Outcome.OK);

    assertThat(completions())
        .containsExactly(
            ":ok, :process 0, :f :write, :value [\"db:k\" nil]",
            ":ok, :process 0, :f :cas, :value [\"db:k\" [nil \"a\"]]",
            ":fail, :process 0, :f :cas, :value [\"db:k\" [\"b\" \"c\"]]",
            ":ok, :process 0, :f :write, :value [\"db:k\" \"f\"]",
            ":ok, :process 1, :f :write, :value [\"db:other\" \"e\"]");
  }

  @Test
  void aReadThatSkewDoesNotJudgeIsMarkedOnBothLines() {
    end(begin(0, read(Consistency.SERIALIZABLE)), Outcome.OK);

    assertThat(text.toString().lines())
        .hasSize(2)
        .allMatch(each -> each.endsWith(":consistency :serializable, :judged false}"));
  }

  @Test
  void everyOperationOnAKeyThatIsNoRegisterIsMarked() {
    begin(0, new Operation.Put("counter", "1"));

    assertThat(text).endsWith(":judged false}\n");
  }

  @Test
  void siblingsAreASetWithoutDuplicates() {
    end(begin(0, read(Consistency.QUORUM)), Outcome.OK, "a", "b", "a");

    assertThat(text).contains(":value [\"db:k\" #{\"a\" \"b\"}]");
  }

  @Test
  void anOperationThatIsOpenAtTheEndHasAnUnknownOutcome() {
    begin(0, put("a"));

    store.end(99);

    assertThat(text).contains(":time 99, :type :info, :process 0").endsWith("\"run ended\"}\n");
  }

  @Test
  void onlyALateAcknowledgmentIsReportedAndNotByTheRetiredProcess() {
    Invocation write = begin(0, put("a"));
    end(write, Outcome.UNKNOWN);

    store.onLateAnswer(write, new Completion(30, Outcome.FAILED, List.of(), 0, "no leader"));
    store.onLateAnswer(write, new Completion(40, Outcome.OK, List.of(), 0, ""));

    assertThat(text.toString().lines().skip(2))
        .containsExactly(
            "{:index 2, :time 40, :type :info, :process :observer, :f :late-ok, :value nil,"
                + " :system \"db\", :id 0}");
  }

  @Test
  void theTextOfAUserCannotEndAStringOrALine() {
    begin(0, new Operation.Put("a\"]}", "\\\n\r\t\0é😀"));

    assertThat(text.toString())
        .hasLineCount(1)
        .contains("[\"db:a\\\"]}\" \"\\\\\\n\\r\\t\\u0000\\u00e9\\ud83d\\ude00\"]");
  }

  private static Operation read(Consistency level) {
    return new Operation.Get("k", level);
  }

  private static Operation.Put put(String value) {
    return new Operation.Put("k", value);
  }

  private Invocation begin(int session, Operation operation) {
    nowNanos += 10;
    long id = nextId++;
    Invocation invocation =
        new Invocation(id, CLIENT, session, id, SERVER, operation, false, nowNanos);
    store.onInvoked(invocation);
    return invocation;
  }

  private void end(Invocation invocation, Outcome outcome, String... values) {
    nowNanos += 10;
    store.onCompleted(invocation, new Completion(nowNanos, outcome, List.of(values), 0, ""));
  }

  /** The fields of each completion, from its type to its value. */
  private List<String> completions() {
    return text.toString()
        .lines()
        .filter(each -> !each.contains(":type :invoke"))
        .map(each -> each.replaceFirst(".*:type (.*), :system .*", "$1"))
        .toList();
  }
}
