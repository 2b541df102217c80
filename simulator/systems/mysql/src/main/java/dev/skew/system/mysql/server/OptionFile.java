package dev.skew.system.mysql.server;

import dev.skew.world.node.ConfigFile;
import dev.skew.world.replica.ServerVariable;
import dev.skew.world.version.Version;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A server's option file (manual 4.2.2.2). Only the variables that can be set are simulated. */
public final class OptionFile {

  public static final String PATH = "/etc/mysql/mysql.conf.d/mysqld.cnf";

  /** A prefix that sets a switch, and the name that follows it. */
  private static final Pattern PREFIXED = Pattern.compile("(skip|disable|enable)_(.*)");

  /** Each suffix multiplies by 1024. */
  private static final String SUFFIXES = "kmgtpe";

  private static final Pattern NUMBER = Pattern.compile(" *([+-]?\\d+)([" + SUFFIXES + "]?)");

  private OptionFile() {}

  static ConfigFile create(int serverId, Map<ServerVariable, Long> variables, Version version) {
    List<String> fixed =
        List.of("server_id = " + serverId, "gtid_mode = ON", "enforce_gtid_consistency = ON");
    StringBuilder text =
        new StringBuilder(
            "# A variable that is not set here has the value of the scenario.\n[mysqld]\n");
    fixed.forEach(line -> text.append(line).append('\n'));
    variables.forEach(
        (variable, value) ->
            text.append(variable.label() + " = " + VariableValues.text(variable, value) + "\n"));
    return new ConfigFile(PATH, text.toString(), edited -> unsupported(edited, fixed, version));
  }

  /** The variables that a file sets; the last line for a variable wins. */
  static Map<ServerVariable, Long> variables(String text, Version version) {
    Map<ServerVariable, Long> variables = new EnumMap<>(ServerVariable.class);
    for (Option option : options(text, version)) {
      option
          .variable()
          .ifPresent(each -> option.valueOf(each).ifPresent(v -> variables.put(each, v)));
    }
    return variables;
  }

  private static Optional<String> unsupported(String text, List<String> fixed, Version version) {
    List<Option> required = fixed.stream().map(Option::parse).toList();
    List<Option> options = options(text, version);
    if (!content(text).findFirst().orElse("[").startsWith("[")) {
      return Optional.of("an option needs a preceding group, such as [mysqld]");
    }
    if (content(text).anyMatch(line -> line.startsWith("[") && !line.contains("]"))) {
      return Optional.of("a group needs a closing bracket, as in [mysqld]");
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

  private static List<Option> options(String text, Version version) {
    List<String> groups =
        List.of("mysqld", "server", "mysqld-" + version.major() + "." + version.minor());
    List<Option> options = new ArrayList<>();
    boolean isServer = false;
    for (String line : content(text).toList()) {
      if (line.startsWith("[")) {
        String group = line.substring(1).split("]", 2)[0].stripTrailing();
        isServer = groups.contains(group.toLowerCase(Locale.ROOT));
      } else if (isServer || line.startsWith("!")) {
        options.add(Option.parse(line));
      }
    }
    return options;
  }

  /** The lines without comments. A carriage return alone does not end one. */
  private static Stream<String> content(String text) {
    return Stream.of(text.split("\n", -1))
        .map(line -> line.replaceFirst("(?s)^\\s*;.*|#.*", "").strip())
        .filter(line -> !line.isEmpty());
  }

  /** An option with a case-sensitive name and a canonical value. */
  private record Option(String name, String value) {

    /** A switch without a value is on. */
    static Option parse(String line) {
      String[] parts = line.split("=", 2);
      String name = parts[0].strip().replace('-', '_').replaceFirst("^loose_", "");
      String value =
          parts.length == 1 ? "on" : parts[1].strip().replaceFirst("^(['\"])(.*)\\1$", "$2");
      Matcher prefixed = PREFIXED.matcher(name);
      if (prefixed.matches() && isSwitch(prefixed.group(2))) {
        boolean isOn = prefixed.group(1).equals("enable") != value.equals("0");
        return new Option(prefixed.group(2), isOn ? "on" : "off");
      }
      return new Option(name, canonical(name, value.toLowerCase(Locale.ROOT)));
    }

    /** The server treats an unknown word, such as {@code yes}, as off. */
    private static String canonical(String name, String value) {
      if (isSwitch(name)) {
        return value.matches("on|true|1") ? "on" : "off";
      }
      return switch (name) {
        case "gtid_mode" -> value.equals("3") ? "on" : value;
        case "enforce_gtid_consistency" -> value.matches("true|1") ? "on" : value;
        case "long_query_time" -> value.replaceFirst("^\\+?(\\d+)(\\.0*)?$", "$1");
        default -> integer(value);
      };
    }

    private static String integer(String value) {
      Matcher number = NUMBER.matcher(value);
      if (!number.matches()) {
        return value;
      }
      int power = number.group(2).isEmpty() ? 0 : SUFFIXES.indexOf(number.group(2)) + 1;
      return new BigInteger(number.group(1)).shiftLeft(10 * power).toString();
    }

    private static boolean isSwitch(String name) {
      return ServerVariable.named(name).filter(ServerVariable::isSwitch).isPresent();
    }

    Optional<ServerVariable> variable() {
      return ServerVariable.named(name).filter(each -> each.label().equals(name));
    }

    Optional<Long> valueOf(ServerVariable variable) {
      return VariableValues.parse(variable, value);
    }
  }
}
