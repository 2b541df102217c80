package dev.skew.rehearse.shell.text.awk;

import dev.skew.rehearse.shell.syntax.Conversion;
import dev.skew.rehearse.shell.text.Budget;
import dev.skew.rehearse.shell.text.ToolException;
import java.math.BigDecimal;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats as C does: the exact binary value is rounded, with ties to even. */
final class Printf {

  private static final Pattern CONVERSION =
      Pattern.compile("%([-+ #0']*+)(\\*|\\d*+)(?:\\.(\\*|\\d*+))?[lh]*+([diouxXeEfFgGcs%])");

  private static final int MAX_DIGITS = 1_000;

  private final State state;
  private final Iterator<Object> values;

  private Printf(State state, List<Object> values) {
    this.state = state;
    this.values = values.iterator();
  }

  static String format(String format, List<Object> values, State state) {
    Printf printf = new Printf(state, values);
    StringBuilder out = new StringBuilder();
    Matcher conversion = CONVERSION.matcher(format);
    int copied = 0;
    while (conversion.find()) {
      out.append(format, copied, conversion.start()).append(printf.convert(conversion));
      Budget.requireLength(out.length());
      state.budget().spend(5);
      copied = conversion.end();
    }
    return out.append(format, copied, format.length()).toString();
  }

  private Object next() {
    if (!values.hasNext()) {
      throw new ToolException(2, "not enough arguments passed to printf");
    }
    return values.next();
  }

  private int size(String text) {
    double size = Values.number(text.equals("*") ? next() : text);
    Budget.requireLength((long) Math.abs(size));
    return (int) size;
  }

  private String convert(Matcher conversion) {
    char letter = conversion.group(4).charAt(0);
    if (letter == '%') {
      return "%";
    }
    int width = size(conversion.group(2));
    int precision = conversion.group(3) == null ? -1 : size(conversion.group(3));
    int limited = letter == 's' ? precision : Math.min(precision, MAX_DIGITS);
    Conversion spec = new Conversion(conversion.group(1), width, limited, letter);
    Object value = next();
    if (letter == 'c' && Values.isNumeric(value)) {
      return spec.string(String.valueOf((char) Values.number(value)));
    }
    return letter == 's' || letter == 'c'
        ? spec.string(state.string(value))
        : number(spec, Values.number(value));
  }

  private static String number(Conversion spec, double value) {
    boolean isUnsigned = "ouxX".indexOf(spec.letter()) >= 0;
    boolean isInteger = isUnsigned || "di".indexOf(spec.letter()) >= 0;
    String prefix =
        isUnsigned
            ? spec.radixPrefix(Math.abs(value) < 1)
            : spec.sign(isInteger ? value <= -1 : value < 0);
    if (!Double.isFinite(value)) {
      return spec.number(
          prefix, Double.isNaN(value) ? "nan" : "inf", !isInteger || spec.precision() < 0);
    }
    if (!isInteger) {
      return spec.decimal(new BigDecimal(value));
    }
    return spec.integer(
        prefix,
        isUnsigned && value < 0
            ? Long.toUnsignedString((long) value, spec.radix())
            : new BigDecimal(Math.abs(value)).toBigInteger().toString(spec.radix()));
  }
}
