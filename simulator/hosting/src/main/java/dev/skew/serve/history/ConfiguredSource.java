package dev.skew.serve.history;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.skew.monitoring.api.HttpTransport;
import dev.skew.monitoring.api.PrometheusClient;
import dev.skew.monitoring.api.RemoteEndpoint;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.HistoryException;
import dev.skew.runs.input.InputFiles;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** The settings of one history source. Its files are read for each job, so tokens can rotate. */
final class ConfiguredSource {

  private static final List<String> KEYS =
      List.of(
          "url",
          "user",
          "password",
          "password-file",
          "bearer-token",
          "bearer-token-file",
          "header",
          "ca-file",
          "timeout",
          "retries");

  private final String name;
  private final String path;
  private final Config settings;

  private ConfiguredSource(String name, Config settings) {
    this.name = name;
    this.path = HistorySources.SECTION + "." + name;
    this.settings = settings;
  }

  /** Throws a {@link ConfigException} unless a client can be built from the settings. */
  static ConfiguredSource read(String name, Config settings) {
    ConfiguredSource source = new ConfiguredSource(name, settings);
    try {
      source.requireKnownKeys();
      var unused = source.client();
      return source;
    } catch (HistoryException e) {
      throw new ConfigException.Generic(settings.origin().description() + ": " + e.getMessage());
    }
  }

  private void requireKnownKeys() {
    for (String key : new TreeSet<>(settings.root().keySet())) {
      if (!KEYS.contains(key)) {
        throw invalid(key, "unknown setting; expected one of " + String.join(", ", KEYS));
      }
    }
  }

  PrometheusClient client() {
    String url = text("url").orElseThrow(() -> invalid("url", "missing; set the server's URL"));
    RemoteEndpoint endpoint = new RemoteEndpoint(url, new RemoteEndpoint.Configured(name, path));
    if (settings.hasPath("header")) {
      settings.getStringList("header").forEach(endpoint::headerLine);
    }
    authenticate(endpoint);
    return new PrometheusClient(
        new HttpTransport(endpoint, timeout(), fileText("ca-file").orElse(null)),
        retries(),
        (millis, reason) -> TimeUnit.MILLISECONDS.sleep(millis));
  }

  private void authenticate(RemoteEndpoint endpoint) {
    secret("bearer-token").ifPresent(endpoint::bearerToken);
    Optional<String> user = text("user");
    Optional<String> password = secret("password");
    if (user.isPresent() != password.isPresent()) {
      throw invalid("user", "basic authentication needs both user and password or password-file");
    }
    user.ifPresent(each -> endpoint.basicAuth(each, password.orElseThrow()));
  }

  private Duration timeout() {
    Duration timeout =
        settings.hasPath("timeout")
            ? settings.getDuration("timeout")
            : HttpTransport.DEFAULT_TIMEOUT;
    if (timeout.toMillis() < 1) {
      throw invalid("timeout", "must be a positive duration, such as 30s");
    }
    return timeout;
  }

  private int retries() {
    int retries =
        settings.hasPath("retries") ? settings.getInt("retries") : PrometheusClient.DEFAULT_RETRIES;
    if (retries < 0 || retries > PrometheusClient.MAX_RETRIES) {
      throw invalid("retries", "must be between 0 and " + PrometheusClient.MAX_RETRIES);
    }
    return retries;
  }

  /** The value of a key, or else the contents of the file that {@code KEY-file} names. */
  private Optional<String> secret(String key) {
    String fileKey = key + "-file";
    if (text(key).isPresent() && text(fileKey).isPresent()) {
      throw invalid(key, "cannot be combined with " + fileKey + "; remove one");
    }
    return text(key).or(() -> fileText(fileKey));
  }

  private Optional<String> fileText(String key) {
    Optional<String> contents;
    try {
      contents =
          text(key)
              .map(
                  file -> InputFiles.text(Path.of(file), "a secret").replace("\uFEFF", "").strip());
    } catch (BadInputException | InvalidPathException e) {
      // The path is left out, because it may be the secret itself, written under the wrong key.
      throw invalid(key, "cannot read the file; expected the path of a text file");
    }
    if (contents.filter(String::isEmpty).isPresent()) {
      throw invalid(key, "the file is empty");
    }
    return contents;
  }

  private Optional<String> text(String key) {
    return settings.hasPath(key)
        ? Optional.of(settings.getString(key)).filter(value -> !value.isEmpty())
        : Optional.empty();
  }

  private HistoryException invalid(String key, String problem) {
    return new HistoryException(path + "." + key + ": " + problem);
  }
}
