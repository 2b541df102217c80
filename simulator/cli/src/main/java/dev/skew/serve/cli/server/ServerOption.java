package dev.skew.serve.cli.server;

import dev.skew.runs.input.BadInputException;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that move a command to a server, if it would otherwise run in this process. */
public final class ServerOption {
  @Option(
      names = "--server",
      paramLabel = "URL",
      description = "Run on this Skew server instead, which also keeps the results.")
  private @Nullable URI server;

  @Option(
      names = "--token",
      paramLabel = "TOKEN",
      description = "Personal or server token (default: SKEW_TOKEN).")
  private @Nullable String token;

  public boolean isGiven() {
    return server != null;
  }

  public void validate() {
    RemoteOptions.of(server, token).requireServerForToken();
  }

  /** Rejects an option that is given together with a server. */
  public void refuse(boolean isUsed, String option, String reason) {
    if (isGiven() && isUsed) {
      throw new BadInputException(
          "%s cannot be combined with --server, because %s; remove one of them"
              .formatted(option, reason));
    }
  }

  public RemoteSandbox open(Console console) {
    return RemoteOptions.of(server, token).openServer(console);
  }

  public boolean hasToken() {
    return token != null;
  }

  /** The option with a leading space, for printed commands; empty if it was not given. */
  public String argument() {
    return server == null ? "" : " --server " + DisplayText.quoted(server.toString());
  }
}
