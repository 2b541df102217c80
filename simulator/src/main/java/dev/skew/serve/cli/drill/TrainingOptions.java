package dev.skew.serve.cli.drill;

import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Services;
import dev.skew.serve.cli.server.RemoteOptions;
import dev.skew.serve.training.ProgressFile;
import java.net.URI;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Selects where {@code skew train} keeps progress. */
final class TrainingOptions {

  @Option(
      names = "--progress",
      paramLabel = "FILE",
      description =
          "Progress file, which trainees can share (default: SKEW_PROGRESS, or"
              + " ~/.local/share/skew/progress.jsonl).")
  private @Nullable Path file;

  @Option(
      names = "--server",
      paramLabel = "URL",
      description = "Run the drill and keep progress on a Skew server instead.")
  private @Nullable URI server;

  @Option(
      names = "--token",
      paramLabel = "TOKEN",
      description = "Server token (default: SKEW_TOKEN).")
  private @Nullable String token;

  Training open(Services services, Console console) throws BadInputException {
    if (server == null) {
      if (token != null) {
        throw new BadInputException("--token requires --server");
      }
      return new LocalTraining(
          new ProgressFile(file == null ? defaultFile() : file), console, services.wallNanos());
    }
    if (file != null) {
      throw new BadInputException("--progress cannot be used with --server");
    }
    return new RemoteTraining(RemoteOptions.of(server, token).openServer(console));
  }

  private static Path defaultFile() {
    String configured = variable("SKEW_PROGRESS", "");
    String home = variable("HOME", System.getProperty("user.home"));
    return configured.isEmpty()
        ? Path.of(variable("XDG_DATA_HOME", home + "/.local/share"), "skew", "progress.jsonl")
        : Path.of(configured);
  }

  private static String variable(String name, String fallback) {
    String value = System.getenv(name);
    return value == null || value.isEmpty() ? fallback : value;
  }
}
