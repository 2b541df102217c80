package dev.skew.rehearse.shell;

import java.util.List;
import java.util.Optional;

/** The parsed arguments of a call. Options are looked up by any declared alias, with its dashes. */
public final class Arguments {

  /** The value of a flag that was switched off with {@code =false}. */
  static final String OFF = "false";

  /**
   * One occurrence of an option.
   *
   * @param name the first name in its declaration
   * @param value empty if it has none
   */
  public record Given(String name, String value) {}

  private final Options options;
  private final List<Given> given;
  private final List<String> operands;
  private final int beforeDashes;

  Arguments(Options options, List<Given> given, List<String> operands, int beforeDashes) {
    this.options = options;
    this.given = List.copyOf(given);
    this.operands = List.copyOf(operands);
    this.beforeDashes = beforeDashes;
  }

  /** Whether the option is given, and not as a flag with {@code =false}. */
  public boolean has(String option) {
    return value(option).isPresent() && !isOff(option);
  }

  /** Whether a flag is given with {@code =false}. */
  public boolean isOff(String option) {
    Options.Option declared = options.declared.get(option);
    return declared != null
        && declared.kind() == Options.Kind.FLAG
        && value(option, "").equals(OFF);
  }

  /** The value of each occurrence. */
  public List<String> values(String option) {
    String name = options.name(option);
    return given.stream().filter(each -> each.name().equals(name)).map(Given::value).toList();
  }

  /** The value of the last occurrence. */
  public Optional<String> value(String option) {
    return values(option).stream().reduce((earlier, later) -> later);
  }

  public String value(String option, String fallback) {
    return value(option).orElse(fallback);
  }

  /** The value of the last occurrence, as an integer. */
  public long number(String option, long fallback) throws OptionException {
    Optional<String> value = value(option);
    try {
      return value.isEmpty() ? fallback : Long.parseLong(value.get());
    } catch (NumberFormatException e) {
      throw options.error(
          "invalid argument '%s' for %s: expected an integer".formatted(value.orElse(""), option));
    }
  }

  /** All options in the order typed. */
  public List<Given> inOrder() {
    return given;
  }

  /** All operands, including those after {@code --}. */
  public List<String> operands() {
    return operands;
  }

  /** An operand, counted from 0; empty if there are fewer. */
  public String operand(int index) {
    return index < operands.size() ? operands.get(index) : "";
  }

  public List<String> operandsFrom(int index) {
    return operands.subList(Math.min(index, operands.size()), operands.size());
  }

  public List<String> beforeDashes() {
    return operands.subList(0, beforeDashes);
  }

  public List<String> afterDashes() {
    return operandsFrom(beforeDashes);
  }

  /** A usage error, with the prefix that the tool gives its errors. */
  public OptionException error(String message) {
    return options.error(message);
  }
}
