package dev.skew.rehearse.shell;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The options of a tool, parsed by the getopt conventions. Instances are immutable, so a subcommand
 * can extend the global options.
 *
 * <p>Each declaration is one option with its aliases, such as {@code "-n --lines"}. A name with one
 * dash and several letters, such as {@code -name}, matches only a whole word.
 */
public final class Options {

  /** The library whose error messages a tool imitates. */
  enum Style {
    GNU,
    COBRA
  }

  /** What follows an option. */
  enum Kind {
    FLAG,
    VALUE,
    OPTIONAL_VALUE,
    UNSUPPORTED
  }

  /** An option under the first of its names. */
  record Option(String name, Kind kind) {}

  /** The body of a tool. */
  @FunctionalInterface
  public interface Handler {
    Turn run(Arguments arguments) throws OptionException;
  }

  final String tool;
  final Style style;
  final Map<String, Option> declared;
  final Settings settings;

  /**
   * Parser settings.
   *
   * @param numeric the option that {@code -5} abbreviates, or empty
   */
  record Settings(int exitCode, boolean stopsAtOperand, String numeric) {}

  private Options(String tool, Style style, Map<String, Option> declared, Settings settings) {
    this.tool = tool;
    this.style = style;
    this.declared = declared;
    this.settings = settings;
  }

  /**
   * Options as getopt_long reads them: long options can be abbreviated. Usage errors exit with 1.
   */
  public static Options gnu(String tool) {
    return new Options(tool, Style.GNU, Map.of(), new Settings(1, /* stopsAtOperand= */ false, ""));
  }

  /**
   * Options as cobra and pflag read them: {@code -o=json} and {@code --force=false}. Usage errors
   * exit with 1.
   */
  public static Options cobra(String tool) {
    return new Options(tool, Style.COBRA, Map.of(), new Settings(1, false, ""));
  }

  /** Adds options that take no value. */
  public Options flags(String... options) {
    return with(Kind.FLAG, options);
  }

  /** Adds options that require a value, in the same word or the next. */
  public Options values(String... options) {
    return with(Kind.VALUE, options);
  }

  /** Adds options whose value, if any, is in the same word: {@code --color=auto}, {@code -pX}. */
  public Options optionalValues(String... options) {
    return with(Kind.OPTIONAL_VALUE, options);
  }

  /** Adds options of the real tool that are not simulated. One string can name many. */
  public Options unsupported(String... options) {
    return with(Kind.UNSUPPORTED, options);
  }

  /** Treats everything from the first operand on as operands, as ssh and xargs do. */
  public Options stopAtOperand() {
    return with(new Settings(settings.exitCode(), /* stopsAtOperand= */ true, settings.numeric()));
  }

  /** Reads {@code -5} as the value 5 of a declared option. */
  public Options numeric(String option) {
    return with(new Settings(settings.exitCode(), settings.stopsAtOperand(), name(option)));
  }

  /** Sets the exit code of usage errors. */
  public Options exitCode(int code) {
    return with(new Settings(code, settings.stopsAtOperand(), settings.numeric()));
  }

  private Options with(Settings changed) {
    return new Options(tool, style, declared, changed);
  }

  private Options with(Kind kind, String... options) {
    Map<String, Option> all = new LinkedHashMap<>(declared);
    for (String option : options) {
      List<String> names = List.of(option.strip().split("\\s+", -1));
      for (String name : names) {
        if (!name.startsWith("-") || name.length() < 2) {
          throw new IllegalArgumentException("an option begins with a dash, got " + name);
        }
        all.put(name, new Option(names.get(0), kind));
      }
    }
    return new Options(tool, style, all, settings);
  }

  /** The names of the supported options, for completion. */
  public List<String> names() {
    return declared.entrySet().stream()
        .filter(each -> each.getValue().kind() != Kind.UNSUPPORTED)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The first name of the option that has this alias. */
  String name(String alias) {
    Option option = declared.get(alias);
    if (option == null) {
      throw new IllegalArgumentException(tool + " does not declare the option " + alias);
    }
    return option.name();
  }

  public Arguments parse(List<String> words) throws OptionException {
    return new OptionReader(this, words).read();
  }

  /** Parses and runs a call. Prints usage errors, and the manual for an undeclared --help. */
  public Turn run(Call call, Handler handler) {
    try {
      return handler.run(parse(call.words()));
    } catch (OptionException e) {
      return e.isHelp()
          ? Turn.print(
              StandardTools.findPage(call.tool()).orElse("Options: " + String.join(" ", names())))
          : Turn.fail(settings.exitCode(), String.valueOf(e.getMessage()));
    }
  }

  /** A usage error, with the prefix that the tool gives its errors. */
  public OptionException error(String message) {
    return new OptionException(errorPrefix() + message);
  }

  private String errorPrefix() {
    if (style == Style.GNU) {
      return tool + ": ";
    }
    return tool.startsWith("kubectl") ? "error: " : "Error: ";
  }
}
