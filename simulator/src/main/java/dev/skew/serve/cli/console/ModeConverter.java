package dev.skew.serve.cli.console;

import dev.skew.observe.promql.Mode;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the release of Prometheus whose rules hold. */
public final class ModeConverter implements ITypeConverter<Mode> {

  @Override
  public Mode convert(String text) {
    return switch (text) {
      case "2" -> Mode.V2;
      case "3" -> Mode.V3;
      default -> throw new TypeConversionException("must be 2 or 3, got " + text);
    };
  }
}
