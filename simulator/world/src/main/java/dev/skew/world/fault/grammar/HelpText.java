package dev.skew.world.fault.grammar;

import dev.skew.kernel.text.Suggestions;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.Verb;
import dev.skew.world.fault.spi.Words;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Generates help from {@link FaultTypes}. */
final class HelpText {

  static final String EXAMPLE = "try chaos network partition --nodes 40% --duration 60s";

  private static final int FLAG_WIDTH = 34;

  private HelpText() {}

  static Optional<String> requestedBy(String line) {
    List<String> words =
        Words.split(line, new ArrayList<>()).stream().map(Words.Word::text).toList();
    if (!words.contains("--help") && !words.contains("-h")) {
      return Optional.empty();
    }
    List<String> topic =
        words.stream().filter(word -> !word.startsWith("-") && !word.equals("chaos")).toList();
    return Optional.of(of(String.join(" ", topic)));
  }

  static String of(String topic) {
    String wanted = topic.strip();
    if (wanted.isEmpty()) {
      return overview();
    }
    for (Verb<?> verb : FaultTypes.verbs()) {
      if (verb.call().equals("chaos " + wanted)) {
        return verb(verb);
      }
    }
    List<Verb<?>> group =
        FaultTypes.verbs().stream().filter(verb -> verb.group().equals(wanted)).toList();
    if (!group.isEmpty()) {
      return list("Usage: chaos " + wanted + " COMMAND [FLAGS]", group);
    }
    Set<String> calls = new LinkedHashSet<>();
    for (Verb<?> verb : FaultTypes.verbs()) {
      calls.add(verb.group().isEmpty() ? verb.name() : verb.group());
      calls.add(verb.call().substring("chaos ".length()));
    }
    return "Unknown command \"chaos "
        + wanted
        + "\""
        + Suggestions.hint(wanted, calls)
        + "\n\n"
        + overview();
  }

  static String reference() {
    StringBuilder text =
        new StringBuilder("| Command | Description | Flags |\n| --- | --- | --- |\n");
    for (Verb<?> verb : FaultTypes.verbs()) {
      text.append("| `").append(verb.call()).append("` | ").append(verb.summary()).append(" | ");
      for (Verb.Binding<?, ?> binding : verb.bindings()) {
        text.append('`').append(usage(binding.flag()).replace("|", "\\|")).append("` ");
      }
      text.append(nodes(verb));
      text.append(verb.lasts() ? "`--duration DURATION` |\n" : "|\n");
    }
    text.append("\n*nodes* stands for `--nodes NODES --role NAME --region NAME` and");
    return text.append(" `--require minority|majority`.\n").toString();
  }

  private static String nodes(Verb<?> verb) {
    if (verb.nodes() == Verb.Nodes.NONE) {
      return "";
    }
    return verb.who().equals(Verb.NODES) ? "*nodes* " : "`" + usage(verb.who()) + "` ";
  }

  private static String usage(Flag<?> flag) {
    return ("--" + flag.name() + " " + flag.value()).strip();
  }

  private static String overview() {
    return list("Usage: chaos COMMAND [FLAGS]", FaultTypes.verbs())
        + "\nHost commands: "
        + String.join(", ", HostParser.COMMANDS.keySet())
        + ". Use && and sleep to chain commands on the same nodes.\n";
  }

  private static String list(String title, List<Verb<?>> verbs) {
    StringBuilder text = new StringBuilder(title).append("\n\nCommands (add --help for flags):\n");
    for (Verb<?> verb : verbs) {
      text.append(row(verb.call(), verb.summary()));
    }
    return text.toString();
  }

  private static String verb(Verb<?> verb) {
    StringBuilder text = new StringBuilder("Usage: ").append(verb.call());
    List<Flag<?>> flags = ChaosParser.flags(verb);
    text.append(flags.isEmpty() ? "" : " FLAGS").append("\n\n").append(capitalize(verb.summary()));
    text.append(".\n").append(flags.isEmpty() ? "" : "\n");
    for (Flag<?> flag : flags) {
      text.append(row("--" + flag.name() + " " + flag.value(), flag.help() + defaultSuffix(flag)));
    }
    return text.toString();
  }

  private static <T> String defaultSuffix(Flag<T> flag) {
    if (flag.isSwitch() || flag.fallback() == null) {
      return "";
    }
    String formatted = flag.write().apply(flag.fallback());
    return formatted.isEmpty() ? "" : " (default: " + formatted + ")";
  }

  private static String row(String left, String right) {
    if (left.length() >= FLAG_WIDTH) {
      return "  " + left + "\n  " + " ".repeat(FLAG_WIDTH) + right + "\n";
    }
    return "  " + left + " ".repeat(FLAG_WIDTH - left.length()) + right + "\n";
  }

  private static String capitalize(String text) {
    return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
  }
}
