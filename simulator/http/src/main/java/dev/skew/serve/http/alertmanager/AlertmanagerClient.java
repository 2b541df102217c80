package dev.skew.serve.http.alertmanager;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.ConfigException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Posts alerts to an Alertmanager. No message of this class contains a credential. */
public final class AlertmanagerClient {

  private static final String SETTING = "skew.alertmanager";
  private static final String API_PATH = "/api/v2/alerts";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** As in Go, the user information ends at the last {@code @} of the authority. */
  private static final Pattern URL =
      Pattern.compile(
          "(?<scheme>(?i)https?://)(?:(?<user>[^/?#]*)@)?(?<host>[^/?#@]+)(?<path>/[^?#@]*)?(?<query>\\?[^#@]*)?(?:#[^@]*)?");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT).build();
  private final URI endpoint;
  private final String authorization;

  /**
   * Validates the settings without connecting.
   *
   * @param url may have a path prefix, and a user and password for basic authentication
   * @param token a bearer token, or empty
   * @throws ConfigException if either is invalid
   */
  public AlertmanagerClient(String url, String token) {
    Matcher parts = URL.matcher(url.strip());
    if (!parts.matches()) {
      throw invalidUrl();
    }
    String path = Objects.toString(parts.group("path"), "").replaceFirst("/+$", "");
    try {
      this.endpoint =
          URI.create(
              parts.group("scheme")
                  + parts.group("host")
                  + (path.endsWith(API_PATH) ? path : path + API_PATH)
                  + Objects.toString(parts.group("query"), ""));
      this.authorization = authorization(parts.group("user"), token.strip());
    } catch (IllegalArgumentException quotesTheUrl) {
      throw invalidUrl();
    }
    if (endpoint.getHost() == null || endpoint.getPort() > 65_535) {
      throw invalidUrl();
    }
  }

  private static ConfigException invalidUrl() {
    return new ConfigException.BadValue(
        SETTING,
        "SKEW_ALERTMANAGER must be http[s]://[USER:PASSWORD@]HOST[:PORT][/PATH]; percent-encode special characters in the password, and use a host name without underscores");
  }

  private static String authorization(@Nullable String userInfo, String token) {
    if (!token.matches("[!-~]*")) {
      throw new ConfigException.BadValue(
          SETTING + "-token", "must be printable ASCII without spaces; omit the word Bearer");
    }
    if (userInfo == null) {
      return token.isEmpty() ? "" : "Bearer " + token;
    }
    if (!token.isEmpty()) {
      throw new ConfigException.BadValue(
          SETTING + "-token", "the URL already has a user; set only one of the two");
    }
    String pair =
        URLDecoder.decode(userInfo.replace("+", "%2B"), UTF_8)
            + (userInfo.contains(":") ? "" : ":");
    return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8));
  }

  /**
   * A request that did not succeed.
   *
   * @param isRejection whether the alerts are invalid, so that a retry would fail too
   */
  record Failure(String reason, boolean isRejection) {}

  /** Posts a JSON array of alerts. Completes in bounded time, with the failure if there was one. */
  CompletionStage<Optional<Failure>> post(byte[] alerts) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(endpoint)
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofByteArray(alerts));
    if (!authorization.isEmpty()) {
      request.header("Authorization", authorization);
    }
    CompletableFuture<HttpResponse<Void>> exchange =
        client.sendAsync(request.build(), HttpResponse.BodyHandlers.discarding());
    return exchange
        .thenApply(response -> failure(response.statusCode()))
        .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS) // the request's timeout excludes the body
        .exceptionally(
            failure -> {
              exchange.cancel(true);
              Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
              return failure(cause.getClass().getSimpleName(), false);
            });
  }

  private Optional<Failure> failure(int status) {
    String hint =
        switch (status) {
          case 301, 302, 303, 307, 308 -> " (redirects are not followed)";

          case 401, 403 -> " (check the credentials)";
          case 404 -> " (check the path of the URL)";
          default -> "";
        };
    return status / 100 == 2
        ? Optional.empty()
        : failure("HTTP " + status + hint, status == 400 || status == 422);
  }

  private Optional<Failure> failure(String reason, boolean isRejection) {
    return Optional.of(new Failure(endpoint.getAuthority() + ": " + reason, isRejection));
  }
}
