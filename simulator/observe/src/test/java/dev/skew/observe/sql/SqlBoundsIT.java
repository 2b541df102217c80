package dev.skew.observe.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Queries that DuckDB's own limits do not stop. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SqlBoundsIT {

  private static final SqlLimits SMALL = new SqlLimits(10_000, 120, 100);
  private static final String OUT_OF_MEMORY =
      "query exceeded the memory limit of 100 MB; narrow the query";

  /** One call of a function, which does not check for interrupts. */
  private static final String ENDLESS =
      "SELECT levenshtein(repeat('a', 1000000), repeat('b', 1000000))";

  private final EnginePool pool = new EnginePool(1, EngineCommand.HOST);

  @AfterAll
  void stop() throws SqlQueryException {
    idleProcess().stop();
  }

  private SqlAnswer execute(String query) throws SqlQueryException {
    return execute(pool, SMALL, query);
  }

  private static SqlAnswer execute(EnginePool engines, SqlLimits limits, String query)
      throws SqlQueryException {
    return new SqlDatabase(List.of(), 0, limits, Optional.empty(), engines)
        .execute(query, List.of());
  }

  private EngineProcess idleProcess() throws SqlQueryException {
    EngineProcess process = pool.borrow(SMALL);
    pool.release(process);
    return process;
  }

  @Test
  void aHugeListIsRefusedAndItsProcessEnds() throws SqlQueryException {
    EngineProcess process = idleProcess();

    assertThatThrownBy(() -> execute("select len(range(200000000))")).hasMessage(OUT_OF_MEMORY);

    assertThat(process.cpuTime()).as("the process is gone").isEmpty();
    assertThat(execute("SELECT 1").rows()).containsExactly(List.of(1));
  }

  @Tag("soak")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT length(repeat('x', 2000000000))",
        "SELECT sum(len(range(range * 1000))) FROM range(2000)",
        "WITH RECURSIVE t(s) AS (SELECT 'x' UNION ALL SELECT s || s FROM t) SELECT max(length(s)) FROM t",
        "SELECT length(regexp_replace(repeat('x', 100000), 'x', repeat('y', 100000), 'g'))"
      })
  void otherHugeValuesAreRefused(String query) {
    assertThatThrownBy(() -> execute(query)).hasMessage(OUT_OF_MEMORY);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 'failed to allocate'::INT",
        "SELECT error('std::bad_alloc')",
        "SELECT \"Out of Memory Error: \"",
        "SELECT error('{\"exception_type\":\"Out of Memory\"}')"
      })
  void anErrorThatQuotesTheQueryIsNotAMemoryError(String query) throws SqlQueryException {
    EngineProcess process = idleProcess();

    assertThatThrownBy(() -> execute(query))
        .isInstanceOf(SqlQueryException.class)
        .hasMessageNotContaining("memory limit");

    assertThat(idleProcess()).isSameAs(process);
  }

  @Test
  void aQueryFailsWithAHintWhileAllProcessesAreBusy() throws SqlQueryException {
    SqlLimits noWait = new SqlLimits(1, 120, 100, Duration.ZERO);
    EngineProcess busy = pool.borrow(SMALL);
    try {
      assertThatThrownBy(() -> execute(pool, noWait, "SELECT 1"))
          .hasMessage(
              "all SQL processes are busy; try again, or raise -Dskew.sql.processes above 1");
    } finally {
      pool.release(busy);
    }

    assertThat(execute(pool, noWait, "SELECT 1").rows()).containsExactly(List.of(1));
  }

  @Test
  void aFunctionThatIgnoresInterruptsIsStopped() throws SqlQueryException {
    EngineProcess process = idleProcess();

    assertThatThrownBy(() -> execute(pool, new SqlLimits(1, 1, 100), ENDLESS))
        .hasMessage("query timed out after 1 s; narrow the query");

    assertThat(process.cpuTime()).as("the process is gone").isEmpty();
  }

  @Test
  void theWatchdogAloneBoundsMemory() {
    EngineCommand command = EngineCommand.PORTABLE;
    assumeTrue(command.residentMegabytes(ProcessHandle.current().pid()) > 0, "ps is missing");
    EnginePool portable = new EnginePool(1, command);

    // Holds about 800 MB that DuckDB does not count, and no more if the watchdog fails.
    String query = "SELECT levenshtein(repeat('a', 40000000), repeat('b', 40000000))";

    assertThatThrownBy(() -> execute(portable, SMALL, query)).hasMessage(OUT_OF_MEMORY);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theKernelLimitsTheProcess() throws SqlQueryException, IOException {
    execute("SELECT 1");

    assertThat(Files.readString(Path.of("/proc/" + idleProcess().pid() + "/limits")))
        .containsPattern("Max data size +" + (924L << 20) + " ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"SELECT repeat('x', 17000000)", "SELECT repeat('x', 2000) FROM range(10000)"})
  void aHugeResultStaysOutOfThisProcess(String query) {
    assertThatThrownBy(() -> execute(pool, new SqlLimits(10_000, 120, 1024), query))
        .hasMessage("result exceeded the size limit of 16 MB; select fewer rows or shorter values");
  }

  /** The mysql client passes the rows of its tables as literals. */
  @Test
  void aQueryCanCarryAMegabyteOfLiterals() throws SqlQueryException {
    String query = "SELECT length('" + "x".repeat(1_000_000) + "')";

    assertThat(String.valueOf(execute(query).rows().get(0).get(0))).isEqualTo("1000000");
  }

  @Test
  void aHugeQueryIsRefused() {
    assertThatThrownBy(() -> execute("SELECT" + " ".repeat(2_000_000) + "1"))
        .hasMessage("a query is limited to 2000000 characters, got 2000007");
    assertThatThrownBy(() -> execute("SELECT " + "abs(".repeat(400) + "1" + ")".repeat(400)))
        .hasMessage("the query is nested too deeply; simplify it");
  }

  @Test
  void aProcessIsReusedAfterResultsAndErrors() throws SqlQueryException {
    EngineProcess process = idleProcess();

    SqlAnswer answer = execute("SELECT 1::TINYINT, 2::HUGEINT, 1.50, 0.5::FLOAT, true, 'é', [1]");
    assertThatThrownBy(() -> execute("SELECT error('no')")).hasMessage("no");

    assertThat(answer.rows().get(0))
        .containsExactly((byte) 1, BigInteger.TWO, new BigDecimal("1.50"), 0.5f, true, "é", "[1]");
    assertThat(idleProcess()).isSameAs(process);
  }

  @Test
  void aProcessExitsDuringAQueryWhenItsParentIsGone(@TempDir Path tempDir) throws Exception {
    Path directory = Files.createDirectory(tempDir.resolve("engine"));
    Process process = EngineCommand.HOST.builder(1024, directory).start();
    try (var requests = new DataOutputStream(process.getOutputStream())) {
      requests.writeByte(Wire.tag(Wire.Request.OPEN));
      Wire.writeText(requests, "SET threads = 1");
      requests.writeByte(Wire.tag(Wire.Request.QUERY));
      Wire.writeText(requests, ENDLESS);
      Wire.writeValues(requests, List.of());
      requests.writeInt(1);
    }

    try {
      assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).isZero();
      assertThat(directory).doesNotExist();
    } finally {
      process.destroyForcibly();
    }
  }
}
