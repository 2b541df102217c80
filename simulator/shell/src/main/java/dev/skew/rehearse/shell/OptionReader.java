package dev.skew.rehearse.shell;

import dev.skew.rehearse.shell.Arguments.Given;
import dev.skew.rehearse.shell.Options.Kind;
import dev.skew.rehearse.shell.Options.Option;
import dev.skew.rehearse.shell.Options.Style;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One pass over the arguments of a call. */
final class OptionReader {

  private final Options options;
  private final List<String> words;
  private final boolean isGnu;
  private final List<Given> given = new ArrayList<>();
  private final List<String> operands = new ArrayList<>();
  private int next;

  OptionReader(Options options, List<String> words) {
    this.options = options;
    this.words = words;
    this.isGnu = options.style == Style.GNU;
  }

  Arguments read() throws OptionException {
    int dashes = -1;
    while (next < words.size()) {
      String word = words.get(next++);
      if (word.equals("--")) {
        dashes = operands.size();
        break;
      }
      if (word.startsWith("-") && word.length() > 1) {
        option(word);
      } else {
        operands.add(word);
        if (options.settings.stopsAtOperand()) {
          break;
        }
      }
    }
    operands.addAll(words.subList(next, words.size()));
    return new Arguments(options, given, operands, dashes < 0 ? operands.size() : dashes);
  }

  private void option(String word) throws OptionException {
    int equals = word.indexOf('=');
    String name = equals < 0 ? word : word.substring(0, equals);
    if (word.startsWith("--") || (name.length() > 2 && options.declared.containsKey(name))) {
      longOption(name, equals < 0 ? null : word.substring(equals + 1));
    } else if (!options.settings.numeric().isEmpty() && word.matches("-\\d+")) {
      given.add(new Given(options.settings.numeric(), word.substring(1)));
    } else {
      cluster(word);
    }
  }

  private void longOption(String typed, @Nullable String value) throws OptionException {
    String name = options.declared.containsKey(typed) ? typed : unabbreviated(typed);
    Option option = supported(name);
    if (option.kind() == Kind.FLAG && value != null) {
      if (isGnu) {
        throw usage("option '" + name + "' doesn't allow an argument");
      }
      addBoolean(option, name, value);
    } else if (option.kind() == Kind.VALUE && value == null) {
      String missing =
          isGnu ? "option '" + name + "' requires an argument" : "flag needs an argument: " + name;
      given.add(new Given(option.name(), nextWord(missing)));
    } else {
      given.add(new Given(option.name(), value == null ? "" : value));
    }
  }

  private String unabbreviated(String typed) throws OptionException {
    if (typed.equals("--help")) {
      throw help();
    }
    if (!isGnu) {
      throw undeclared("unknown flag: " + typed);
    }
    List<String> matches =
        options.declared.keySet().stream().filter(name -> name.startsWith(typed)).toList();
    if (matches.isEmpty()) {
      throw undeclared("unrecognized option '" + typed + "'");
    }
    if (matches.stream().map(options::name).distinct().count() > 1) {
      throw usage(
          "option '%s' is ambiguous; possibilities: '%s'"
              .formatted(typed, String.join("' '", matches)));
    }
    return matches.get(0);
  }

  private void cluster(String word) throws OptionException {
    for (int i = 1; i < word.length(); i++) {
      char letter = word.charAt(i);
      if (!options.declared.containsKey("-" + letter)) {
        throw unknown(letter, word.substring(i));
      }
      Option option = supported("-" + letter);
      String rest = word.substring(i + 1);
      boolean isAssigned = !isGnu && rest.startsWith("=");
      if (option.kind() == Kind.FLAG && !isAssigned) {
        given.add(new Given(option.name(), ""));
        continue;
      }
      if (option.kind() == Kind.FLAG) {
        addBoolean(option, "-" + letter, rest.substring(1));
      } else if (option.kind() == Kind.VALUE && rest.isEmpty()) {
        String missing =
            isGnu
                ? "option requires an argument -- '" + letter + "'"
                : "flag needs an argument: '" + letter + "' in -" + letter;
        given.add(new Given(option.name(), nextWord(missing)));
      } else {
        given.add(new Given(option.name(), isAssigned ? rest.substring(1) : rest));
      }
      return;
    }
  }

  private OptionException unknown(char letter, String rest) {
    if (isGnu) {
      return undeclared("invalid option -- '" + letter + "'");
    }
    return letter == 'h'
        ? help()
        : undeclared("unknown shorthand flag: '" + letter + "' in -" + rest);
  }

  private Option supported(String name) throws OptionException {
    Option option = options.declared.get(name);
    if (option == null || option.kind() == Kind.UNSUPPORTED) {
      throw options.error("option " + name + " is not supported in Skew");
    }
    return option;
  }

  private void addBoolean(Option option, String name, String value) throws OptionException {
    if (value.matches("1|t|T|true|True|TRUE")) {
      given.add(new Given(option.name(), ""));
    } else if (value.matches("0|f|F|false|False|FALSE")) {
      given.removeIf(each -> each.name().equals(option.name()));
      given.add(new Given(option.name(), Arguments.OFF));
    } else {
      throw usage(
          "invalid argument \"%s\" for \"%s\" flag: expected true or false".formatted(value, name));
    }
  }

  private String nextWord(String missing) throws OptionException {
    if (next == words.size()) {
      throw usage(missing);
    }
    return words.get(next++);
  }

  private OptionException help() {
    String page = StandardTools.findPage(options.tool).orElse("see man " + options.tool);
    return new OptionException(page, /* isHelp= */ true);
  }

  private OptionException usage(String message) {
    return options.error(
        isGnu ? message + "\nTry '" + options.tool + " --help' for more information." : message);
  }

  /** The real tool may have the option, so the error must not suggest only a typo. */
  private OptionException undeclared(String message) {
    return options.error(
        message
            + "\nThe option is misspelled or not supported in Skew; see man "
            + options.tool.split(" ", -1)[0]
            + ".");
  }
}
