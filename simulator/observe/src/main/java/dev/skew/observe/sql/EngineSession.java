package dev.skew.observe.sql;

import dev.skew.observe.sql.EngineException.Kind;
import dev.skew.observe.sql.SqlAnswer.Column;
import dev.skew.observe.sql.Wire.Reply;
import dev.skew.observe.sql.Wire.Request;
import dev.skew.observe.table.Table;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One database in an engine process, which it borrows from the pool until it is closed. */
final class EngineSession implements AutoCloseable {

  /** For starting, loading and closing, whose cost does not depend on the text of the query. */
  private static final Duration SETUP_TIME = Duration.ofMinutes(2);

  /** Lets DuckDB's own timeout end a query first, which keeps the process usable. */
  private static final Duration GRACE = Duration.ofMillis(500);

  /** The type at the start of a DuckDB error. The rest of an error can quote the query. */
  private static final Pattern MEMORY_ERROR =
      Pattern.compile("Out of Memory Error: |\\{\"exception_type\":\"Out of Memory\"");

  /** How DuckDB, the C++ runtime and the JVM report a failed allocation that ends the process. */
  private static final Pattern MEMORY_CRASH =
      Pattern.compile(
          "\"exception_type\":\"Out of Memory\"|Out of Memory Error|std::bad_alloc|OutOfMemoryError"
              + "|could not allocate block|failed to (allocate|pin)");

  @FunctionalInterface
  private interface Arguments {
    void write() throws IOException;
  }

  private final EnginePool pool;
  private final SqlLimits limits;
  private final EngineProcess process;
  private Duration timeLeft;
  private Duration cpuTime = Duration.ZERO;
  private String lastStatement = "";

  EngineSession(EnginePool pool, SqlLimits limits) throws SqlQueryException {
    this.pool = pool;
    this.limits = limits;
    this.timeLeft = GRACE.plusSeconds(limits.seconds());
    this.process = pool.borrow(limits);
  }

  void open(String setup) throws EngineException {
    try {
      exchange(Request.OPEN, SETUP_TIME, () -> Wire.writeText(process.requests(), setup));
    } catch (EngineException e) {
      process.stop();
      throw new EngineException(Kind.OTHER, "cannot start DuckDB: " + e.getMessage());
    }
  }

  /** Copies the rows of a table, and returns their number. */
  long append(Table table) throws EngineException {
    RowWriter writer = new RowWriter(process.requests());
    exchange(
        Request.APPEND,
        SETUP_TIME.plusSeconds(limits.seconds()),
        () -> {
          Wire.writeText(process.requests(), table.schema().name());
          table.writeTo(writer);
          writer.finish();
        });
    return writer.rows();
  }

  SqlAnswer query(String text, List<String> values, int maxRows) throws EngineException {
    List<List<@Nullable Object>> reply = statement(Request.QUERY, text, values, maxRows + 1L);
    List<Column> columns = new ArrayList<>();
    for (int i = 0; i < reply.get(0).size(); i++) {
      columns.add(
          new Column(String.valueOf(reply.get(0).get(i)), String.valueOf(reply.get(1).get(i))));
    }
    List<List<@Nullable Object>> rows = reply.stream().skip(2).limit(maxRows).toList();
    return new SqlAnswer(columns, rows, reply.size() - 2 > maxRows, false, List.of());
  }

  /** Runs a COPY statement, and returns the number of rows written. */
  long copy(String text, List<String> values) throws EngineException {
    Object rows = statement(Request.COPY, text, values, 0).get(0).get(0);
    return ((Number) Objects.requireNonNull(rows)).longValue();
  }

  String lastStatement() {
    return lastStatement;
  }

  Duration cpuTime() {
    return cpuTime;
  }

  private List<List<@Nullable Object>> statement(
      Request request, String text, List<String> values, long rows) throws EngineException {
    lastStatement = text;
    try {
      return exchange(
          request,
          timeLeft,
          () -> {
            Wire.writeText(process.requests(), text);
            Wire.writeValues(process.requests(), values);
            process.requests().writeInt((int) Math.min(rows, Integer.MAX_VALUE));
          });
    } finally {
      timeLeft = timeLeft.minus(process.lastRequestTime());
      cpuTime = cpuTime.plus(process.requestCpuTime());
    }
  }

  private List<List<@Nullable Object>> exchange(Request request, Duration time, Arguments arguments)
      throws EngineException {
    List<List<@Nullable Object>> body = new ArrayList<>();
    Reply reply = null;
    process.beginRequest(time, limits.memoryMegabytes());
    try {
      process.requests().writeByte(Wire.tag(request));
      arguments.write();
      process.requests().flush();
      Reply tag = Wire.readTag(process.replies(), Reply.values());
      DataInputStream in =
          new DataInputStream(new ByteArrayInputStream(Wire.readBytes(process.replies())));
      while (in.available() > 0) {
        body.add(Wire.readValues(in));
      }
      reply = tag;
    } catch (IOException | UncheckedIOException e) {
      throw connectionLost();
    } finally {
      process.endRequest();
      if (reply == null) {
        process.stop();
      }
    }
    if (reply != Reply.OK) {
      throw failure(reply, body.isEmpty() ? "" : String.valueOf(body.get(0).get(0)));
    }
    return body;
  }

  private EngineException failure(Reply reply, String message) {
    if (reply == Reply.TOO_LARGE) {
      process.stop();
      return new EngineException(
          Kind.OTHER,
          "result exceeded the size limit of "
              + Wire.MAX_REPLY_MEGABYTES
              + " MB; select fewer rows or shorter values");
    }
    if (MEMORY_ERROR.matcher(message).lookingAt()) {
      process.stop();
      return new EngineException(Kind.MEMORY, message);
    }
    return new EngineException(reply == Reply.FAILED ? Kind.REJECTED : Kind.OTHER, message);
  }

  /** Stops an unresponsive process and returns the cause. */
  private EngineException connectionLost() {
    process.stop();
    Kind exceeded = process.exceededLimit();
    if (exceeded != null) {
      return new EngineException(exceeded, exceeded == Kind.TIME ? "no response" : "out of memory");
    }
    String output = process.errorOutput();
    return MEMORY_CRASH.matcher(output).find()
        ? new EngineException(Kind.MEMORY, output)
        : new EngineException(
            Kind.OTHER, "the SQL engine stopped (" + output + "); it may have run out of memory");
  }

  @Override
  public void close() {
    try {
      if (process.isAlive()) {
        exchange(Request.CLOSE, GRACE.plusSeconds(limits.seconds()), () -> {});
      }
    } catch (EngineException e) {
      process.stop();
    } finally {
      pool.release(process);
    }
  }
}
