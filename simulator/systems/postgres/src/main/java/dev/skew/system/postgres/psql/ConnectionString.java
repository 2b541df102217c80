package dev.skew.system.postgres.psql;

import dev.skew.rehearse.shell.Call;
import dev.skew.system.postgres.engine.Database;
import dev.skew.system.postgres.engine.Role;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** libpq's connection parameters, from a connection string or URI, options and variables. */
final class ConnectionString {

  static final int DEFAULT_PORT = 5432;
  static final String SOCKET_DIRECTORY = "/var/run/postgresql";

  /** A server to try. A host that starts with a slash is the directory of a socket. */
  record Target(String host, int port) {
    boolean isSocket() {
      return host.startsWith("/");
    }
  }

  private static final Map<String, String> VARIABLES =
      Map.of(
          "host", "PGHOST",
          "hostaddr", "PGHOSTADDR",
          "port", "PGPORT",
          "user", "PGUSER",
          "dbname", "PGDATABASE",
          "application_name", "PGAPPNAME",
          "connect_timeout", "PGCONNECT_TIMEOUT",
          "target_session_attrs", "PGTARGETSESSIONATTRS",
          "options", "PGOPTIONS",
          "sslmode", "PGSSLMODE");

  /** These have no effect with trust authentication and without TLS. */
  private static final Set<String> IGNORED =
      Set.of(
          "password passfile sslcert sslkey sslrootcert gssencmode channel_binding client_encoding keepalives keepalives_idle keepalives_interval keepalives_count tcp_user_timeout fallback_application_name"
              .split(" "));

  private static final Set<String> SESSION_ATTRIBUTES =
      Set.of("any", "read-write", "read-only", "primary", "standby", "prefer-standby");

  private final Map<String, String> values = new TreeMap<>();

  /** The defaults from a call's environment. */
  ConnectionString(Call call) {
    VARIABLES.forEach((key, variable) -> put(key, call.variable(variable, "")));
    values.putIfAbsent("user", call.environment().user());
    values.putIfAbsent("application_name", call.tool());
  }

  ConnectionString(ConnectionString other) {
    values.putAll(other.values);
  }

  /** Sets a parameter, unless the value is empty. */
  void put(String key, String value) {
    if (key.equals("service") || key.equals("replication")) {
      throw new IllegalArgumentException("connection option \"" + key + "\" is not simulated");
    }
    if (!VARIABLES.containsKey(key) && !IGNORED.contains(key)) {
      throw new IllegalArgumentException("invalid connection option \"" + key + "\"");
    }
    if (!value.isEmpty()) {
      values.put(key, value);
    }
  }

  /**
   * A draft copies neither the user nor the database of a Compose project. The superuser and the
   * application's database stand in for them, as Docker's image makes the team's user a superuser.
   */
  void standInForUnknownNames() {
    String database = get("dbname");
    if (database.equals(PoolerConsole.DATABASE)) {
      return;
    }
    put("dbname", Identifiers.DATABASES.containsKey(database) ? database : Database.NAME);
    put("user", Identifiers.role(get("user")).orElse(Role.POSTGRES).label());
  }

  /** Reads the argument of {@code -d}: a name, a list of parameters or a URI. */
  void read(String text) {
    if (text.startsWith("postgresql://") || text.startsWith("postgres://")) {
      readUri(text.substring(text.indexOf("//") + 2));
    } else if (text.contains("=")) {
      readPairs(text.strip());
    } else {
      put("dbname", text);
    }
  }

  private void readPairs(String text) {
    for (int at = 0; at < text.length(); at = skipSpaces(text, at)) {
      int equals = text.indexOf('=', at);
      String[] words = text.substring(at, equals < 0 ? text.length() : equals).split("\\s+", 0);
      String key = words.length == 0 ? "" : words[0];
      if (equals < 0 || words.length > 1) {
        throw new IllegalArgumentException(
            "missing \"=\" after \"" + key + "\" in connection info string");
      }
      at = skipSpaces(text, equals + 1);
      boolean isQuoted = text.startsWith("'", at);
      StringBuilder value = new StringBuilder();
      for (at += isQuoted ? 1 : 0; at < text.length(); at++) {
        if (isQuoted ? text.charAt(at) == '\'' : Character.isWhitespace(text.charAt(at))) {
          break;
        }
        at += text.charAt(at) == '\\' && at + 1 < text.length() ? 1 : 0;
        value.append(text.charAt(at));
      }
      if (isQuoted && at++ == text.length()) {
        throw new IllegalArgumentException("unterminated quoted string in connection info string");
      }
      put(key, value.toString());
    }
  }

  private static int skipSpaces(String text, int from) {
    int at = from;
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
    return at;
  }

  /** {@link java.net.URI} does not accept a list of hosts. */
  private void readUri(String text) {
    String[] query = pair(text, "?");
    String[] path = pair(query[0], "/");
    int at = path[0].indexOf('@');
    put("user", decoded(pair(path[0].substring(0, Math.max(0, at)), ":")[0]));
    List<String[]> servers =
        Stream.of(path[0].substring(at + 1).split(",", -1)).map(each -> pair(each, ":")).toList();
    put("host", servers.stream().map(each -> decoded(each[0])).collect(Collectors.joining(",")));
    put("port", servers.stream().map(each -> each[1]).collect(Collectors.joining(",")));
    put("dbname", decoded(path[1]));
    for (String parameter : query[1].split("&", -1)) {
      if (!parameter.isEmpty()) {
        put(decoded(pair(parameter, "=")[0]), decoded(pair(parameter, "=")[1]));
      }
    }
  }

  /** The text before and after the first separator. */
  static String[] pair(String text, String separator) {
    int at = text.indexOf(separator);
    return at < 0
        ? new String[] {text, ""}
        : new String[] {text.substring(0, at), text.substring(at + 1)};
  }

  private static String decoded(String text) {
    try {
      return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("invalid percent-encoded token: \"" + text + "\"", e);
    }
  }

  String get(String key) {
    return values.getOrDefault(key, key.equals("dbname") ? values.getOrDefault("user", "") : "");
  }

  /** The servers in the order to try. Also checks the other parameters. */
  List<Target> targets() {
    String wanted = get("target_session_attrs");
    if (!wanted.isEmpty() && !SESSION_ATTRIBUTES.contains(wanted)) {
      throw new IllegalArgumentException("invalid target_session_attrs value: \"" + wanted + "\"");
    }
    timeout();
    String[] hosts = values.getOrDefault("hostaddr", get("host")).split(",", -1);
    String[] ports = get("port").split(",", -1);
    if (ports.length > 1 && ports.length != hosts.length) {
      throw new IllegalArgumentException(
          "could not match %d port numbers to %d hosts".formatted(ports.length, hosts.length));
    }
    List<Target> targets = new ArrayList<>();
    for (int i = 0; i < hosts.length; i++) {
      int port = integer("port", ports[i % ports.length], DEFAULT_PORT);
      if (port < 1 || port > 65_535) {
        throw new IllegalArgumentException("invalid port number: \"" + port + "\"");
      }
      targets.add(new Target(hosts[i].isEmpty() ? SOCKET_DIRECTORY : hosts[i], port));
    }
    return targets;
  }

  /** The time allowed for each server; zero for no limit. */
  Duration timeout() {
    int seconds = integer("connect_timeout", get("connect_timeout"), 0);
    return Duration.ofSeconds(seconds <= 0 ? 0 : Math.max(2, seconds));
  }

  private static int integer(String key, String text, int fallback) {
    try {
      return text.isEmpty() ? fallback : Integer.parseInt(text.strip());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "invalid integer value \"%s\" for connection option \"%s\"".formatted(text, key), e);
    }
  }
}
