package dev.skew.serve.cli.input;

import dev.skew.project.NamedFiles;
import dev.skew.runs.result.DisplayText;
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

  public Optional<Path> file() {
    return Optional.ofNullable(file);
  }

  /** The option for some files with a leading space, for printed commands; empty without one. */
  public static String argument(NamedFiles files) {
    return files
        .profile()
        .map(each -> " --profile " + DisplayText.quoted(each.toString()))
        .orElse("");
  }
}
