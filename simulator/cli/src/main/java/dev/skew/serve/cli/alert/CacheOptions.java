package dev.skew.serve.cli.alert;

import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cache.CacheSpace;
import dev.skew.serve.cache.DiskCache;
import dev.skew.serve.cli.server.ServerOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say where a tuning keeps its simulated runs. */
final class CacheOptions {

  @Option(
      names = "--cache",
      paramLabel = "DIR",
      description =
          "Directory that keeps simulated runs for later tunings (default: skew/runs in your cache directory).")
  private @Nullable Path directory;

  @Option(
      names = "--no-cache",
      description = "Simulate every run, download all history, and keep neither.")
  private boolean isOff;

  boolean isOff() {
    return isOff;
  }

  /** Creates the directory, so that an error is reported before a long run. */
  void validate(ServerOption server) {
    server.refuse(directory != null, "--cache", "a server has its own cache");
    if (directory == null) {
      return;
    }
    if (Files.isRegularFile(directory)) {
      throw new BadInputException("--cache " + directory + ": not a directory");
    }
    if (!directory.toFile().mkdirs() && !Files.isDirectory(directory)) {
      throw new BadInputException(
          "--cache "
              + directory
              + ": cannot be created; choose another directory, or use --no-cache");
    }
  }

  /** Empty if nothing is kept. */
  Optional<CacheSpace> space(Optional<Path> defaultDirectory) {
    return Optional.ofNullable(directory)
        .or(() -> defaultDirectory)
        .filter(each -> !isOff)
        .map(each -> new CacheSpace(each, DiskCache.DEFAULT_MAX_BYTES));
  }
}
