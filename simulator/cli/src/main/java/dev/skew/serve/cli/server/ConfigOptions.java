package dev.skew.serve.cli.server;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.journal.JournalException;
import dev.skew.serve.journal.JournalSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that locate a server's settings and its journal. */
final class ConfigOptions {

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Directory for the server's stored data, the journal (default: SKEW_DATA, or "
              + "./skew-data).")
  private @Nullable Path data;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "Configuration file in HOCON format.")
  private @Nullable Path file;

  /** Only the settings of the configuration file. */
  Config fromFile() {
    if (file == null) {
      return ConfigFactory.empty();
    }
    if (!Files.isReadable(file)) {
      throw new BadInputException(file + ": cannot read the configuration file");
    }
    return ConfigFactory.parseFile(file.toFile());
  }

  /** Adds {@code --data}, the environment and the defaults. */
  Config load(Config fromFile) {
    Map<String, String> flags =
        data == null ? Map.of() : Map.of("skew.journal.folder", data.toString());
    return ConfigFactory.parseMap(flags, "the command line")
        .withFallback(ConfigFactory.load(fromFile));
  }

  JournalSettings journal() throws JournalException {
    return JournalSettings.from(load(fromFile()));
  }
}
