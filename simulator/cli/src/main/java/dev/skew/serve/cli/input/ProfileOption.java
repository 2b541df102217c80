package dev.skew.serve.cli.input;

import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ProfileWarnings;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --profile} option. */
public final class ProfileOption {
  @Option(
      names = "--profile",
      paramLabel = "FILE",
      description =
          "Job names, target labels and scrape settings of the simulated Prometheus: a "
              + "profile file or a built-in name, such as kube-prometheus (default: the scenario's "
              + "monitoring key).")
  private @Nullable Path file;

  /** Read once, because the file may be a pipe. */
  private @Nullable MonitoringProfile profile;

  public boolean isGiven() {
    return file != null;
  }

  public void select(Path other) {
    file = other;
    profile = null;
  }

  public Optional<Path> file() {
    return Optional.ofNullable(file);
  }

  /** The selected profile, or the default one. */
  public MonitoringProfile value() {
    if (profile == null) {
      profile = file == null ? MonitoringProfile.DEFAULT : InputFiles.profile(file);
    }
    return profile;
  }

  /** Replaces the profile of the scenario if one was selected, and warns about lost telemetry. */
  public Scenario apply(Scenario scenario, Console console) {
    Scenario result = isGiven() ? scenario.withMonitoring(value()) : scenario;
    boolean isDefault = result.monitoring().equals(MonitoringProfile.DEFAULT);
    (isDefault ? ProfileWarnings.ofSample(result) : ProfileWarnings.of(result))
        .forEach(console::warn);
    return result;
  }

  /** The text or the built-in name of the selected profile, as a server takes it. */
  public Optional<String> requestField() {
    return Optional.ofNullable(file)
        .map(name -> value().source().map(SourceText::text).orElse(name.toString()));
  }

  /** The option with a leading space, for printed commands; empty if it was not given. */
  public String argument() {
    return file == null ? "" : " --profile " + DisplayText.quoted(file.toString());
  }
}
