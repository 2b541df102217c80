package dev.skew.system.postgres.psql;

import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.postgres.engine.DataDirectory;
import dev.skew.system.postgres.engine.Parameter;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.fault.PostgresAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The configuration parameters of a session: SHOW, SET, ALTER SYSTEM and {@code pg_settings}. */
record Settings(Session session) {

  /** The simulated parameters that SET can change. */
  private static final List<Parameter> SESSION =
      List.of(Parameter.STATEMENT_TIMEOUT, Parameter.LOCK_TIMEOUT);

  private static final Set<Parameter> USER_CONTEXT =
      Set.of(
          Parameter.DEFAULT_TRANSACTION_READ_ONLY,
          Parameter.IDLE_IN_TRANSACTION_SESSION_TIMEOUT,
          Parameter.IDLE_SESSION_TIMEOUT,
          Parameter.LOCK_TIMEOUT,
          Parameter.STATEMENT_TIMEOUT,
          Parameter.SYNCHRONOUS_COMMIT,
          Parameter.WAL_SENDER_TIMEOUT);

  private static final String APPLICATION = "application_name";

  private Postgres server() {
    return session.connection().server();
  }

  /** All values, as SHOW prints them. */
  SortedMap<String, String> values() {
    Postgres server = server();
    SortedMap<String, String> values = new TreeMap<>();
    Stream.of(Parameter.values())
        .forEach(each -> values.put(each.label(), server.parameters().text(each)));
    for (String line : BundledText.lines(Settings.class, "fixed-settings.txt")) {
      values.put(ConnectionString.pair(line, " ")[0], ConnectionString.pair(line, " ")[1]);
    }
    values.put("server_version", Postgres.VERSION);
    values.put("server_version_num", Integer.toString(Postgres.VERSION_NUMBER));
    values.put("data_directory", DataDirectory.PATH);
    values.put("in_hot_standby", server.isInRecovery() ? "on" : "off");
    values.put("transaction_read_only", Connection.isReadOnly(server) ? "on" : "off");
    values.put("primary_slot_name", server.data().upstreamSlot());
    String conninfo =
        "user=replicator host=%s port=5432 application_name=" + session.connection().node().name();
    values.put(
        "primary_conninfo",
        server.data().upstream().map(host -> conninfo.formatted(host.name())).orElse(""));
    values.put(APPLICATION, session.connection().parameters().get(APPLICATION));
    values.putAll(session.settings);
    return values;
  }

  String show(String name) {
    return Optional.ofNullable(values().get(name)).orElseThrow(() -> unknown(name));
  }

  private static SqlError unknown(String name) {
    return SqlError.unknown("configuration parameter \"" + name + "\"");
  }

  /** The value of a timeout; zero for none. */
  Duration timeout(Parameter parameter) {
    String text =
        session.settings.getOrDefault(parameter.label(), server().parameters().text(parameter));
    return Duration.ofMillis((long) parameter.parse(text));
  }

  boolean hasOwnTimeout() {
    return SESSION.stream()
        .anyMatch(each -> session.settings.containsKey(each.label()) && !timeout(each).isZero());
  }

  List<Row> rows() {
    List<Row> rows = new ArrayList<>();
    values()
        .forEach(
            (name, value) -> {
              Row row = new Row().put("name", name).put("setting", value);
              Parameter.named(name).ifPresent(parameter -> describe(row, parameter, value));
              rows.add(row);
            });
    return rows;
  }

  private void describe(Row row, Parameter parameter, String value) {
    Parameter.Type type = parameter.type();
    if (type == Parameter.Type.INTEGER) {
      row.put("setting", String.valueOf((long) parameter.parse(value)));
    }
    DataDirectory data = server().data();
    boolean isAltered =
        data.altered().containsKey(parameter)
            && parameter.show(data.altered().get(parameter)).equals(value);
    boolean isConfigured =
        isAltered
            || data.configuration().containsKey(parameter)
            || !parameter.show(parameter.defaultValue()).equals(value);
    String source = isConfigured ? "configuration file" : "default";
    if (session.settings.containsKey(parameter.label())) {
      source = "session";
    } else if (data.isManaged() && parameter.isSetByPatroni()) {
      source = "command line";
    } else if (isConfigured) {
      row.put(
          "sourcefile",
          DataDirectory.PATH + (isAltered ? "/postgresql.auto.conf" : "/postgresql.conf"));
    }
    row.unlessEmpty("unit", parameter.unit())
        .put("context", context(parameter))
        .put(
            "vartype",
            type == Parameter.Type.TEXT ? "string" : type.name().toLowerCase(Locale.ROOT))
        .put("source", source)
        .put("pending_restart", server().parameters().pendingRestart().contains(parameter));
  }

  private static String context(Parameter parameter) {
    if (parameter == Parameter.DEADLOCK_TIMEOUT || parameter == Parameter.LOG_LOCK_WAITS) {
      return "superuser";
    }
    if (parameter.needsRestart()) {
      return "postmaster";
    }
    return USER_CONTEXT.contains(parameter) ? "user" : "sighup";
  }

  /** SET, or RESET with null. */
  void set(String name, @Nullable String value) {
    Optional<Parameter> parameter = Parameter.named(name);
    String context = parameter.map(Settings::context).orElse("");
    if (context.equals("postmaster") || context.equals("sighup")) {
      String when = context.equals("sighup") ? "now" : "without restarting the server";
      throw new SqlError("parameter \"" + name + "\" cannot be changed " + when);
    }
    if (!name.equals(APPLICATION) && parameter.filter(SESSION::contains).isEmpty()) {
      throw new SqlError("setting \"" + name + "\" for a session is not simulated")
          .hint("SET supports statement_timeout, lock_timeout and application_name.");
    }
    session.settings.compute(
        name,
        (key, old) ->
            value == null ? null : parameter.map(each -> checked(each, value)).orElse(value));
  }

  private static String checked(Parameter parameter, String value) {
    try {
      return parameter.show(value);
    } catch (IllegalArgumentException e) {
      throw new SqlError(String.valueOf(e.getMessage()));
    }
  }

  /** Reads {@code -c NAME=VALUE} and {@code --NAME=VALUE}, as in PGOPTIONS. */
  void applyStartupOptions(ConnectionString parameters) {
    for (String word : parameters.get("options").split(" ", -1)) {
      String[] option =
          ConnectionString.pair(
              word.startsWith("-c") || word.startsWith("--") ? word.substring(2) : word, "=");
      if (!option[0].isEmpty()) {
        set(option[0].replace('-', '_'), option[1]);
      }
    }
  }

  /** ALTER SYSTEM SET, or RESET with null. */
  Turn alter(String name, @Nullable String value, Supplier<Turn> then) {
    Parameter parameter =
        Parameter.named(name)
            .orElseThrow(
                () ->
                    values().containsKey(name)
                        ? SqlError.notSimulated("changing \"" + name + "\"")
                        : unknown(name));
    if (!session.connection().isSuperuser()) {
      throw new SqlError("permission denied to set parameter \"" + name + "\"");
    }
    Optional<String> text = Optional.ofNullable(value);
    text.ifPresent(each -> checked(parameter, each));
    return session.connection().act(new PostgresAction.AlterSystem(parameter, text), then);
  }

  /** ALTER SYSTEM RESET ALL. */
  Turn resetAll(Supplier<Turn> then) {
    return server().data().altered().keySet().stream()
        .findFirst()
        .map(each -> alter(each.label(), null, () -> resetAll(then)))
        .orElseGet(then);
  }
}
