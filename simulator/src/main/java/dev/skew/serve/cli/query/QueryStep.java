package dev.skew.serve.cli.query;

import dev.skew.serve.cli.input.QueryTime;
import dev.skew.world.fault.Quantities;
import java.math.BigDecimal;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The step of a range query, in either format that Prometheus accepts. */
record QueryStep(long millis) {

  /** Reads {@code 1m} or {@code 60}. */
  static final class Converter implements ITypeConverter<QueryStep> {

    @Override
    public QueryStep convert(String text) {
      try {
        return new QueryStep(
            text.matches("[0-9.]+")
                ? QueryTime.millis(new BigDecimal(text))
                : Quantities.duration(text).toMillis());
      } catch (ArithmeticException | IllegalArgumentException e) {
        throw new TypeConversionException(
            "'"
                + text
                + "' is not a valid step; expected a duration such as 15s or a number of seconds");
      }
    }
  }
}
