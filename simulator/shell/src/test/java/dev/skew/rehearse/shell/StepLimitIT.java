package dev.skew.rehearse.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.observe.sql.SqlAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The step limit counts the work of an iteration, not only its commands. */
class StepLimitIT {

  private static final String STOPPED =
      "skew: step limit exceeded; end the loop, or sleep between its passes\n";

  private final SingleUserShell session = Shells.open();

  @AfterEach
  void close() {
    session.close();
  }

  @Test
  void aLoopThatAppendsEndsAtTheStepLimit() {
    assertThat(session.type("while :; do seq 100000 >> out.txt; done").err())
        .contains("Disk quota exceeded")
        .endsWith(STOPPED);
  }

  /** Copying the file for each line would take more than the limit. */
  @Test
  void appendingDoesNotCopyTheFile() {
    session.type("seq 500000 > f");

    ShellAnswer answer =
        session.type("for i in {1..1000}; do echo é >> f; done; tail -1 f; wc -c < f");

    assertThat(answer.text()).isEqualTo("é\n" + (3_388_895 + 3_000) + "\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '`',
      value = {
        "seq 150000 > f           ~ read -n 1 x < f                          ~ 300",
        "seq 150000 > f           ~ head -c 1 f                              ~ 200",
        "seq 150000 > f           ~ cp f g                                   ~ 200",
        "x=$(seq 150000)          ~ [[ $x == *a*b ]]                         ~ 20",
        "a=($(seq 20000))         ~ unset 'a[1]'                             ~ 300",
        ":                        ~ awk 'BEGIN { while (1) x++ }'            ~ 5",
        ":                        ~ promql 'count_over_time(vector(1)[10d:1s])' ~ 100",
      })
  void costlyLoopsStopAfterFewIterations(String setup, String body, int maxIterations) {
    session.type(setup);

    ShellAnswer answer = session.type("n=0; while :; do " + body + " >/dev/null; ((n++)); done");

    assertThat(answer.err()).endsWith(STOPPED);
    assertThat(Integer.parseInt(session.type("echo $n").out().strip())).isBetween(1, maxIterations);
  }

  @Test
  void aQueryCostsMoreThanAnotherTool() {
    session.type("n=0; while :; do sql 'SHOW TABLES' >/dev/null; ((n++)); done");

    assertThat(Integer.parseInt(session.type("echo $n").out().strip())).isBetween(200, 250);
  }

  @Test
  void paddingDoesNotMultiplyALongValue() {
    List<List<@Nullable Object>> rows = new ArrayList<>(Collections.nCopies(999, List.of("x")));
    rows.add(List.of("x".repeat(10_000)));
    SqlAnswer answer =
        new SqlAnswer(List.of(new SqlAnswer.Column("a", "VARCHAR")), rows, false, false, List.of());

    assertThatThrownBy(() -> Queries.text(answer)).hasMessageContaining("output limit of 4 MB");
  }

  @Test
  void onASharedThreadQueriesAreLeftToTheCaller() {
    session.shell().shareThread(() -> 0);

    Turn.Offload query =
        (Turn.Offload) session.shell().type("sql 'SHOW TABLES' | grep -c raft_log");

    assertThat(((Turn.Done) query.work().get().get()).answer().out()).isEqualTo("1\n");
  }

  @Test
  void onASharedThreadUncountedWorkIsLimitedBetweenWaits() {
    AtomicLong cpuNanos = new AtomicLong();
    session.shell().shareThread(cpuNanos::get);
    session
        .shell()
        .install(
            "slow",
            "takes four seconds",
            "slow",
            call -> {
              cpuNanos.addAndGet(4_000_000_000L);
              return Turn.print("done");
            });

    assertThat(session.type("for i in 1 2 3 4; do slow; sleep 1; done").err()).isEmpty();
    assertThat(session.type("while :; do slow; done").text()).isEqualTo("done\ndone\n" + STOPPED);
  }
}
