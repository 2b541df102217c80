package dev.skew.observe.sql;

import dev.skew.observe.sql.Wire.Cell;
import dev.skew.observe.sql.Wire.Reply;
import dev.skew.observe.sql.Wire.Request;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.duckdb.DuckDBAppender;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDriver;
import org.jspecify.annotations.Nullable;

/**
 * The child process that runs DuckDB. It serves {@link Wire} requests on its standard streams, and
 * exits when its input ends, including when its parent dies.
 */
final class EngineMain {

  private static final Cell[] CELLS = Cell.values();

  /** Writes the body of a reply. */
  @FunctionalInterface
  private interface Work {
    Reply run(DataOutputStream body) throws SQLException, IOException;
  }

  private final DataInputStream in =
      new DataInputStream(new BufferedInputStream(new FileInputStream(FileDescriptor.in), 1 << 16));
  private final DataOutputStream out =
      new DataOutputStream(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));
  private volatile @Nullable DuckDBConnection connection;

  private EngineMain() {}

  public static void main(String[] arguments) throws IOException, SQLException {
    try {
      connect().close();
    } finally {
      // DuckDB has unpacked its library there, and a killed process cannot clean up.
      EngineCommand.delete(Path.of(System.getProperty("java.io.tmpdir")));
    }
    EngineMain engine = new EngineMain();
    try {
      while (true) {
        engine.serve(Wire.readTag(engine.in, Request.values()));
      }
    } catch (EOFException end) {
      Runtime.getRuntime().halt(0);
    }
  }

  private static DuckDBConnection connect() throws SQLException {
    // By default there is a thread per core, and their stacks count toward the memory limit.
    Properties settings = new Properties();
    settings.setProperty("threads", "1");
    return (DuckDBConnection) new DuckDBDriver().connect("jdbc:duckdb:", settings);
  }

  private DuckDBConnection database() {
    return Objects.requireNonNull(connection, "no database is open");
  }

  private void serve(Request request) throws IOException {
    switch (request) {
      case OPEN -> {
        String setup = Wire.readText(in);
        reply(body -> open(setup));
      }
      case APPEND -> reply(body -> append());
      case QUERY, COPY -> {
        String text = Wire.readText(in);
        List<?> values = Wire.readValues(in);
        int rows = in.readInt();
        inBackground(() -> reply(body -> query(request, text, values, rows, body)));
      }
      case CLOSE -> reply(body -> close());
    }
  }

  /** The main thread keeps reading, to notice the end of its input during a query. */
  private static void inBackground(Runnable query) {
    Thread thread = new Thread(query, "query");
    ThreadGroup reporter = thread.getThreadGroup();
    thread.setDaemon(true);
    thread.setUncaughtExceptionHandler(
        (failed, failure) -> {
          reporter.uncaughtException(failed, failure);
          Runtime.getRuntime().halt(1);
        });
    thread.start();
  }

  private Reply open(String setup) throws SQLException {
    connection = connect();
    try (Statement statement = database().createStatement()) {
      statement.execute(setup);
    }
    return Reply.OK;
  }

  private Reply close() throws SQLException {
    database().close();
    return Reply.OK;
  }

  private Reply append() throws SQLException, IOException {
    try (DuckDBAppender appender =
        database().createAppender(DuckDBConnection.DEFAULT_SCHEMA, Wire.readText(in))) {
      for (byte[] batch = Wire.readBytes(in); batch.length > 0; batch = Wire.readBytes(in)) {
        ByteBuffer rows = ByteBuffer.wrap(batch);
        while (rows.hasRemaining()) {
          appendRow(appender, rows);
        }
      }
      return Reply.OK;
    } catch (SQLException e) {
      // The parent may still be writing, and would not read a reply.
      throw new IllegalStateException("cannot load table: " + e.getMessage(), e);
    }
  }

  private static void appendRow(DuckDBAppender appender, ByteBuffer rows) throws SQLException {
    appender.beginRow();
    Cell cell;
    do {
      cell = CELLS[rows.get()];
      switch (cell) {
        case TEXT -> {
          byte[] text = new byte[rows.getInt()];
          rows.get(text);
          appender.append(new String(text, StandardCharsets.UTF_8));
        }
        case NUMBER -> appender.append(rows.getLong());
        case REAL -> appender.append(rows.getDouble());
        case TRUE, FALSE -> appender.append(cell == Cell.TRUE);
        case TIME -> appender.appendEpochMicros(rows.getLong());
        case NULL -> appender.appendNull();
        case END_OF_ROW -> appender.endRow();
      }
    } while (cell != Cell.END_OF_ROW);
  }

  private Reply query(Request request, String text, List<?> values, int rows, DataOutputStream body)
      throws SQLException, IOException {
    try (Statement transaction = database().createStatement()) {
      transaction.execute("BEGIN TRANSACTION READ ONLY");
      try (PreparedStatement prepared = database().prepareStatement(text)) {
        int wanted = prepared.getParameterMetaData().getParameterCount();
        if (wanted != values.size()) {
          String problem = "wrong number of values for '?' placeholders: expected %s, got %s";
          Wire.writeValues(body, List.of(problem.formatted(wanted, values.size())));
          return Reply.WRONG_VALUES;
        }
        for (int i = 0; i < wanted; i++) {
          prepared.setString(i + 1, (String) values.get(i));
        }
        if (request == Request.COPY) {
          Wire.writeValues(body, List.of(prepared.executeUpdate()));
          return Reply.OK;
        }
        try (ResultSet result = prepared.executeQuery()) {
          return SqlRows.write(result, rows, body) ? Reply.OK : Reply.TOO_LARGE;
        }
      } finally {
        transaction.execute("ROLLBACK");
      }
    }
  }

  private void reply(Work work) {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    try {
      Reply reply = attempt(work, body);
      if (reply == Reply.TOO_LARGE || body.size() > Wire.MAX_REPLY_BYTES) {
        reply = Reply.TOO_LARGE;
        body.reset();
      }
      synchronized (out) {
        out.writeByte(Wire.tag(reply));
        out.writeInt(body.size());
        body.writeTo(out);
        out.flush();
      }
    } catch (IOException parentIsGone) {
      Runtime.getRuntime().halt(0);
    }
  }

  private static Reply attempt(Work work, ByteArrayOutputStream body) throws IOException {
    try {
      return work.run(new DataOutputStream(body));
    } catch (SQLException e) {
      body.reset();
      Wire.writeValues(new DataOutputStream(body), List.of(String.valueOf(e.getMessage())));
      return Reply.FAILED;
    } catch (OutOfMemoryError e) {
      // The heap holds nothing but the result.
      return Reply.TOO_LARGE;
    }
  }
}
