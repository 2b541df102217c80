package dev.skew.serve.cli.input;

import dev.skew.rehearse.scenario.Model;
import dev.skew.runs.input.BadInputException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The {@code --model} option of every command that reads a scenario. */
public final class ModelOption {

  @Option(
      names = "--model",
      paramLabel = "N",
      description =
          "Version of the simulation model; an older one reproduces the runs of an older "
              + "release (default: the scenario's model key, or the latest).")
  private @Nullable Model model;

  /** The selected model, or null if the scenario decides. */
  public @Nullable Model value() {
    return model;
  }

  /** The option with a leading space, for printed commands; empty if it was not given. */
  public String argument() {
    return model == null ? "" : " --model " + model.number();
  }

  /** Rejects the option where the command reads no scenario file. */
  public void requireAbsent() {
    if (model != null) {
      throw new BadInputException(
          "--model applies only to a scenario; a recording or an existing sandbox has its own"
              + " model. Remove --model");
    }
  }

  /** Parses a model number. */
  public static Model parse(String text) {
    try {
      return Model.of(Long.parseLong(text));
    } catch (NumberFormatException e) {
      throw new TypeConversionException(
          "expected a model number from 1 to %d, got '%s'".formatted(Model.DEFAULT.number(), text));
    }
  }
}
