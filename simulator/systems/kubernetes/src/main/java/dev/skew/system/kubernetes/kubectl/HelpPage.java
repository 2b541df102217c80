package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.text.BundledText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What {@code --help} prints for one command.
 *
 * <p>In {@code help.txt}, a page begins with {@code == COMMAND} and a line on its purpose. Then
 * {@code #} introduces an example, {@code $} is its command, and {@code >} is a form of usage.
 */
record HelpPage(String command, String purpose, List<String> examples, List<String> usage) {

  static final List<HelpPage> ALL =
      Pattern.compile("(?m)^== ")
          .splitAsStream(BundledText.read(HelpPage.class, "help.txt"))
          .filter(text -> !text.isEmpty())
          .map(HelpPage::parse)
          .toList();

  private static HelpPage parse(String text) {
    List<String> lines = text.lines().toList();
    List<String> examples = new ArrayList<>();
    List<String> usage = new ArrayList<>();
    for (String line : lines.subList(2, lines.size())) {
      switch (line.charAt(0)) {
        case '#' -> examples.add(line);
        case '$' -> examples.add(line.substring(2));
        case '>' -> usage.add(line.substring(2));
        default -> throw new IllegalStateException("invalid line in help.txt: " + line);
      }
    }
    return new HelpPage(lines.get(0), lines.get(1), examples, usage);
  }

  /** The page of a subcommand if the next word names one, and otherwise that of the verb. */
  static HelpPage of(String verb, String next) {
    return find(verb + " " + next).or(() -> find(verb)).orElseThrow();
  }

  private static Optional<HelpPage> find(String command) {
    return ALL.stream().filter(page -> page.command.equals(command)).findFirst();
  }

  String text() {
    List<String> subcommands =
        ALL.stream()
            .filter(page -> page.command.startsWith(command + " "))
            .map(HelpPage::summary)
            .toList();
    return purpose.replace(". ", ".\n")
        + "\n"
        + section("Examples", examples)
        + section("Available Commands", subcommands)
        + section("Usage", usage);
  }

  private String summary() {
    String name = command.substring(command.indexOf(' ') + 1);
    return "%-10s %s".formatted(name, purpose.substring(0, purpose.indexOf('.')));
  }

  private static String section(String title, List<String> lines) {
    return lines.isEmpty() ? "" : "\n" + title + ":\n" + String.join("\n", lines).indent(2);
  }
}
