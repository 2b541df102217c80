package dev.skew.system.mysql;

import dev.skew.world.node.ConfigFile;
import dev.skew.world.replica.ServerVariable;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A server's option file (manual 4.2.2.2). Only the variables that can be set are simulated. */
final class OptionFile {

  static final String PATH = "/etc/mysql/mysql.conf.d/mysqld.cnf";

  private static final List<String> SERVER_GROUPS = List.of("[mysqld]", "[server]");

  private OptionFile() {}

  static ConfigFile create(int serverId, Map<ServerVariable, Long> variables) {
    List<String> fixed =
        List.of("server_id = " + serverId, "gtid_mode = ON", "enforce_gtid_consistency = ON");
    StringBuilder text =
        new StringBuilder(
            "# A variable that is not set here has the value of the scenario.\n[mysqld]\n");
    fixed.forEach(line -> text.append(line).append('\n'));
    variables.forEach(
        (variable, value) ->
            text.append(variable.label() + " = " + VariableTables.text(variable, value) + "\n"));
    return new ConfigFile(PATH, text.toString(), edited -> unsupported(edited, fixed));
  }

  /** The variables that a file sets; of several lines for one variable, the last counts. */
  static Map<ServerVariable, Long> variables(String text) {
    Map<ServerVariable, Long> variables = new EnumMap<>(ServerVariable.class);
    for (Option option : options(text)) {
      option
          .variable()
          .ifPresent(each -> option.valueOf(each).ifPresent(v -> variables.put(each, v)));
    }
    return variables;
  }

  private static Optional<String> unsupported(String text, List<String> fixed) {
    List<Option> required = fixed.stream().map(Option::parse).toList();
    List<Option> options = options(text);
    if (!content(text).findFirst().orElse("[").startsWith("[")) {
      return Optional.of("an option needs a preceding group, such as [mysqld]");
    }
    return options.stream()
        .filter(each -> !required.contains(each))
        .filter(each -> each.variable().flatMap(each::valueOf).isEmpty())
        .map(each -> "Skew cannot set " + each.name() + " to " + each.value() + "; see man mysql")
        .findFirst()
        .or(
            () ->
                options.containsAll(required)
                    ? Optional.empty()
                    : Optional.of("[mysqld] must keep " + String.join(", ", fixed)));
  }

  private static List<Option> options(String text) {
    List<Option> options = new ArrayList<>();
    boolean isServer = false;
    for (String line : content(text).toList()) {
      if (line.startsWith("[")) {
        isServer = SERVER_GROUPS.contains(line) || line.startsWith("[mysqld-");
      } else if (isServer || line.startsWith("!")) {
        options.add(Option.parse(line));
      }
    }
    return options;
  }

  /** The lines without comments. */
  private static Stream<String> content(String text) {
    return text.lines()
        .map(line -> line.replaceFirst("^\\s*;.*|#.*", "").strip().toLowerCase(Locale.ROOT))
        .filter(line -> !line.isEmpty());
  }

  private record Option(String name, String value) {

    /** A switch without a value is on. */
    static Option parse(String line) {
      String[] parts = line.toLowerCase(Locale.ROOT).split("=", 2);
      return new Option(
          parts[0].strip().replace('-', '_').replaceFirst("^loose_", ""),
          parts.length == 1 ? "on" : SqlScript.unquote(parts[1].strip()));
    }

    Optional<ServerVariable> variable() {
      return ServerVariable.named(name);
    }

    Optional<Long> valueOf(ServerVariable variable) {
      return SetStatement.parse(variable, value);
    }
  }
}
