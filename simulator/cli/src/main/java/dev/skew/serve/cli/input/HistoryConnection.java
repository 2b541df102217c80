package dev.skew.serve.cli.input;

import dev.skew.history.load.HistoryTime;
import dev.skew.monitoring.api.AlertmanagerApi;
import dev.skew.monitoring.api.HttpTransport;
import dev.skew.monitoring.api.PrometheusClient;
import dev.skew.monitoring.api.RemoteEndpoint;
import dev.skew.observe.promql.Durations;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.help.OptionGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for the connection to a Prometheus server. */
@OptionGroup(
    title = "Connection to Prometheus",
    names = "--bearer-token-file --user --password-file --header --ca-file --timeout --retries")
public final class HistoryConnection {
  private static final String USER = "SKEW_PROMETHEUS_USER";
  private static final String PASSWORD = "SKEW_PROMETHEUS_PASSWORD";
  private static final String TOKEN = "SKEW_PROMETHEUS_TOKEN";
  private static final int DEFAULT_RETRIES = PrometheusClient.DEFAULT_RETRIES;
  private static final int MAX_RETRIES = PrometheusClient.MAX_RETRIES;

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description = "User for basic authentication (default: " + USER + ").")
  private @Nullable String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "File with the user's password (default: the value of " + PASSWORD + ").")
  private @Nullable Path passwordFile;

  @Option(
      names = "--bearer-token-file",
      paramLabel = "FILE",
      description = "File with a bearer token (default: the value of " + TOKEN + ").")
  private @Nullable Path tokenFile;

  @Option(
      names = "--header",
      paramLabel = "NAME:VALUE",
      description = "Extra HTTP header, such as 'X-Scope-OrgID: team-a'. Repeatable.")
  private List<String> headers = new ArrayList<>();

  @Option(
      names = "--ca-file",
      paramLabel = "FILE",
      description = "PEM certificates to trust for HTTPS.")
  private @Nullable Path caFile;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      description = "Time limit for each request to Prometheus (default: 1m).")
  private @Nullable String timeout;

  @Option(
      names = "--retries",
      paramLabel = "N",
      description = "Retries of a failed request to Prometheus (default: " + DEFAULT_RETRIES + ").")
  private int retries = DEFAULT_RETRIES;

  public boolean isGiven() {
    return user != null
        || passwordFile != null
        || tokenFile != null
        || caFile != null
        || timeout != null
        || !headers.isEmpty()
        || retries != DEFAULT_RETRIES;
  }

  public PrometheusClient client(String url, Map<String, String> environment, Console console) {
    if (retries < 0 || retries > MAX_RETRIES) {
      throw new BadInputException(
          "--retries must be between 0 and " + MAX_RETRIES + ", got " + retries);
    }
    RemoteEndpoint endpoint = new RemoteEndpoint(url);
    headers.forEach(endpoint::headerLine);
    authenticate(endpoint, environment);
    return new PrometheusClient(
        transport(endpoint),
        retries,
        (millis, reason) -> {
          console.clearLive();
          console.printfError(
              "%s: %s; retrying in %s%n", endpoint, reason, Durations.format(millis));
          TimeUnit.MILLISECONDS.sleep(millis);
        });
  }

  /** Shares the timeout and the trusted certificates, but no credential or header. */
  public AlertmanagerApi alertmanager(String url) {
    return new AlertmanagerApi(transport(RemoteEndpoint.ofAlertmanager(url)));
  }

  private HttpTransport transport(RemoteEndpoint endpoint) {
    return new HttpTransport(
        endpoint,
        timeout == null
            ? HttpTransport.DEFAULT_TIMEOUT
            : Duration.ofMillis(HistoryTime.duration("--timeout", timeout)),
        caFile == null ? null : InputFiles.text(caFile, "a certificate file"));
  }

  /** Options and the URL take precedence over the environment. */
  private void authenticate(RemoteEndpoint endpoint, Map<String, String> environment) {
    if (tokenFile != null) {
      endpoint.bearerToken(secret("--bearer-token-file", tokenFile));
    }
    boolean hasBasicOptions = user != null || passwordFile != null;
    if (!hasBasicOptions && endpoint.hasCredentials()) {
      return;
    }
    String token = environment.getOrDefault(TOKEN, "");
    String name = user != null ? user : environment.getOrDefault(USER, "");
    String password =
        passwordFile != null
            ? secret("--password-file", passwordFile)
            : environment.getOrDefault(PASSWORD, "");
    if (!hasBasicOptions && !token.isEmpty()) {
      endpoint.bearerToken(token);
    } else if (name.contains(":")) {
      String[] parts = name.split(":", 2);
      endpoint.basicAuth(parts[0], parts[1]);
    } else if (!name.isEmpty() && !password.isEmpty()) {
      endpoint.basicAuth(name, password);
    } else if (!name.isEmpty() || !password.isEmpty()) {
      throw new BadInputException(
          "basic authentication needs both --user (or %s) and --password-file (or %s)"
              .formatted(USER, PASSWORD));
    }
  }

  /** The error omits the path, which may be the secret itself, typed by mistake. */
  private static String secret(String option, Path file) {
    String secret;
    try {
      secret = InputFiles.text(file, "a secret").replace("\uFEFF", "").strip();
    } catch (BadInputException e) {
      throw new BadInputException(
          option + ": cannot read the file; expected the path of a text file");
    }
    if (secret.isEmpty()) {
      throw new BadInputException(option + " " + file + ": the file is empty");
    }
    return secret;
  }
}
