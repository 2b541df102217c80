package dev.skew.serve.cli.alert;

import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.server.RemoteOptions;
import dev.skew.serve.cli.server.RemoteSandbox;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code tune} that submit it to a server. */
final class TuneServer {
  @Option(
      names = "--server",
      paramLabel = "URL",
      description = "Run the tuning on this Skew server and its cluster.")
  private @Nullable URI server;

  @Option(
      names = "--token",
      paramLabel = "TOKEN",
      description = "Personal or server token (default: SKEW_TOKEN).")
  private @Nullable String token;

  boolean isGiven() {
    return server != null;
  }

  void validate() {
    RemoteOptions.of(server, token).requireServerForToken();
  }

  /** Rejects an option that is given together with a server. */
  void refuse(boolean isUsed, String option, String reason) {
    if (isGiven() && isUsed) {
      throw new BadInputException(
          "%s cannot be combined with --server, because %s; remove one of them"
              .formatted(option, reason));
    }
  }

  RemoteSandbox open(Console console) {
    return RemoteOptions.of(server, token).openServer(console);
  }
}
