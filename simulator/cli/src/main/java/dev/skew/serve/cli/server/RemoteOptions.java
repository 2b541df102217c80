package dev.skew.serve.cli.server;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.help.OptionGroup;
import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that select a server and one of its sandboxes. */
@OptionGroup(title = "On a Skew server", names = "--server --sandbox --token")
public final class RemoteOptions {

  static final String DEFAULT_SERVER = "http://127.0.0.1:8321";

  private static final Pattern LINK =
      Pattern.compile(
          "(?<server>\\w+://([\\w.-]+|\\[[\\da-f:]+])(:\\d+)?(/[\\w.~-]+)*?)(/api)?/sandboxes/(?<id>[\\w-]+)[^#]*(#token=(?<token>[\\w-]+))?");

  @Option(
      names = "--server",
      paramLabel = "URL",
      description = "URL of a Skew server (default: SKEW_SERVER, or " + DEFAULT_SERVER + ").")
  private @Nullable URI server;

  @Option(
      names = "--sandbox",
      paramLabel = "ID",
      description =
          "ID of the sandbox, a simulation on the server (default: SKEW_SANDBOX, or the "
              + "server's only sandbox).")
  private @Nullable String sandbox;

  @Option(
      names = "--token",
      paramLabel = "TOKEN",
      description = "Personal, server or sandbox token (default: SKEW_TOKEN).")
  private @Nullable String token;

  private boolean diverged;

  /** For a command that declares its own server options. */
  public static RemoteOptions of(@Nullable URI server, @Nullable String token) {
    RemoteOptions options = new RemoteOptions();
    options.server = server;
    options.token = token;
    return options;
  }

  /** Whether a server or sandbox was specified. */
  public boolean isSpecified() {
    return server != null || sandbox != null;
  }

  public boolean hasSandbox() {
    return sandbox != null;
  }

  public void requireServerForToken() {
    if (token != null && !isSpecified()) {
      throw new BadInputException("--token requires --server");
    }
  }

  /** Selects the sandbox of a link from the web UI, and its token if the link has one. */
  public void useLink(String link) {
    Matcher parts = LINK.matcher(link);
    if (!parts.matches() || isSpecified()) {
      throw new BadInputException(
          "expected a link such as https://HOST/sandboxes/ID/drill#token=TOKEN, without --server and --sandbox");
    }
    server = URI.create(parts.group("server"));
    sandbox = parts.group("id");
    token = parts.group("token") == null ? token : parts.group("token");
  }

  /** Returns a client for the selected sandbox. */
  public RemoteSandbox open(Console console) {
    String id = sandbox == null ? System.getenv("SKEW_SANDBOX") : sandbox;
    RemoteSandbox client = openServer(console);
    return client.forSandbox(id == null ? singleSandboxId(client) : id);
  }

  /** Returns a client for requests that are not specific to a sandbox. */
  public RemoteSandbox openServer(Console console) {
    URI address = server;
    if (address == null) {
      address = URI.create(System.getenv().getOrDefault("SKEW_SERVER", DEFAULT_SERVER));
    }
    if (address.getHost() == null) {
      throw new BadInputException(
          "--server must be a URL such as " + DEFAULT_SERVER + ", got " + address);
    }
    String effectiveToken = token == null ? System.getenv().getOrDefault("SKEW_TOKEN", "") : token;
    return new RemoteSandbox(address, effectiveToken, "", text -> warnOnce(text, console));
  }

  private void warnOnce(String divergence, Console console) {
    if (!diverged) {
      console.warn(divergence);
    }
    diverged = true;
  }

  /** Whether the server has reported that the sandbox diverged from its stored history. */
  public boolean hasDiverged() {
    return diverged;
  }

  private static String singleSandboxId(RemoteSandbox server) {
    JsonNode all = server.get("/api/sandboxes").path("sandboxes");
    if (all.size() != 1) {
      throw new BadInputException(
          all.isEmpty()
              ? "the server has no sandboxes; create one in the web UI or with POST"
                  + " /api/sandboxes"
              : "the server has %d sandboxes; select one, for example --sandbox %s"
                  .formatted(all.size(), all.get(all.size() - 1).path("id").asText()));
    }
    return all.get(0).path("id").asText();
  }
}
