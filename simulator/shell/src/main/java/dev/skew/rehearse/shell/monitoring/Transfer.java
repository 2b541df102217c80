package dev.skew.rehearse.shell.monitoring;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.HttpService.Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How a transfer of {@code curl} ended.
 *
 * @param nanos the delay that has yet to pass
 * @param waitedNanos the time that has passed
 * @param address the address of the server; empty without a connection
 * @param connectNanos the time until the connection was open
 * @param readyNanos the time until its TLS handshake, if any, had ended too
 */
record Transfer(
    @Nullable Response response,
    CurlExit exit,
    String error,
    long nanos,
    long waitedNanos,
    String address,
    long connectNanos,
    long readyNanos) {
  static final Pattern VARIABLE = Pattern.compile("%\\{(\\w*)}|%%|\\\\[nrt]");
  static final List<String> VARIABLES =
      List.of(
          ("http_code response_code time_total time_namelookup time_connect time_starttransfer"
                  + " remote_ip size_download content_type url url_effective exitcode errormsg"
                  + " time_appconnect time_pretransfer time_redirect num_redirects redirect_url"
                  + " remote_port http_version scheme method size_header speed_download")
              .split(" "));

  /** The step of a transfer that a timeout interrupts. */
  enum Phase {
    LOOKUP("Resolving", CurlExit.LOOKUP_TIMEOUT),
    CONNECTION("Connection", CurlExit.TIMEOUT),
    OPERATION("Operation", CurlExit.TIMEOUT);

    private final String word;
    private final CurlExit exit;

    Phase(String word, CurlExit exit) {
      this.word = word;
      this.exit = exit;
    }

    String timeoutMessage(long limitNanos) {
      return word + " timed out after " + limitNanos / SimTime.MILLISECOND + " milliseconds";
    }
  }

  static Transfer failure(CurlExit exit, String error) {
    return new Transfer(null, exit, error, 0, 0, "", 0, 0);
  }

  static Transfer refused(Url url) {
    return failure(
        CurlExit.REFUSED,
        "Failed to connect to %s port %d: Connection refused".formatted(url.host(), url.port()));
  }

  static Transfer timeout(Phase phase, long limitNanos, long waitedNanos) {
    return failure(phase.exit, phase.timeoutMessage(limitNanos))
        .taking(Math.max(0, limitNanos - waitedNanos), waitedNanos);
  }

  static Transfer of(Response response) {
    return new Transfer(response, CurlExit.OK, "", 0, 0, "", 0, 0);
  }

  Transfer taking(long delayNanos, long passedNanos) {
    return new Transfer(
        response, exit, error, delayNanos, passedNanos, address, connectNanos, readyNanos);
  }

  Transfer connected(String to, long openNanos, long tlsNanos) {
    return new Transfer(
        response,
        exit,
        error,
        nanos,
        waitedNanos,
        to,
        Math.min(openNanos, totalNanos()),
        Math.min(openNanos + tlsNanos, totalNanos()));
  }

  /** The result with {@code --fail}. */
  Transfer failingOnError() {
    return response == null || response.status() < 400
        ? this
        : new Transfer(
            response,
            CurlExit.HTTP_ERROR,
            "The requested URL returned error: " + response.status(),
            nanos,
            waitedNanos,
            address,
            connectNanos,
            readyNanos);
  }

  /** The only redirect is that of an ingress to HTTPS. */
  boolean isRedirect() {
    return response != null && response.status() == 308;
  }

  int exitCode() {
    return exit.code();
  }

  long totalNanos() {
    return nanos + waitedNanos;
  }

  /** Whether the connection, with its TLS handshake, was ready for a request. */
  private boolean isReady() {
    return response != null
        || (!address.isEmpty() && (exit.isTimeout() || exit == CurlExit.EMPTY_REPLY));
  }

  private int size() {
    return response == null ? 0 : response.body().getBytes(StandardCharsets.UTF_8).length;
  }

  String headers(Url url) {
    if (response == null) {
      return "";
    }
    return "HTTP/1.1 %d %s\r\n%sContent-Length: %d\r\n%s\r\n"
        .formatted(
            response.status(),
            Response.reason(response.status()),
            response.contentType().isEmpty()
                ? ""
                : "Content-Type: " + response.contentType() + "\r\n",
            size(),
            isRedirect() ? "Location: " + url.secured() + "\r\n" : "");
  }

  /**
   * What {@code --verbose} prints.
   *
   * @param tried the address of the host; empty if it has none
   * @param tls the lines of a successful handshake
   */
  String dialogue(Url url, String method, String tried, String tls) {
    String to = address.isEmpty() ? tried : address;
    boolean isSimulated = !exit.isUnsupported();
    StringBuilder text = new StringBuilder();
    if (isSimulated && !exit.isFailedLookup() && !to.isEmpty()) {
      text.append("*   Trying %s:%d...\n".formatted(to, url.port()));
      if (exit == CurlExit.REFUSED) {
        text.append(
            "* connect to %s port %d failed: Connection refused\n".formatted(to, url.port()));
      } else if (!address.isEmpty()) {
        text.append("* Connected to %s (%s) port %d\n".formatted(url.host(), to, url.port()));
      }
      if (isReady()) {
        text.append(
            "%s> %s %s HTTP/1.1\n> Host: %s\n>\n".formatted(tls, method, url.path(), url.host()));
      }
    }
    text.append(response == null ? "" : headers(url).replaceAll("(?m)^", "< "));
    return text + (isSimulated && exit != CurlExit.OK ? "* " + error + "\n" : "");
  }

  /**
   * Fills in the format of {@code --write-out}.
   *
   * @param typed the URL as text, which may be invalid
   * @param redirect the transfer that led to this one
   */
  String writeOut(String format, String typed, String method, @Nullable Transfer redirect) {
    return VARIABLE
        .matcher(format)
        .replaceAll(
            match ->
                Matcher.quoteReplacement(
                    match.group(1) == null
                        ? match.group().replace("%%", "%").translateEscapes()
                        : variable(match.group(1), typed, method, redirect)));
  }

  /** A lookup that succeeds takes no simulated time. */
  private String variable(String name, String typed, String method, @Nullable Transfer redirect) {
    Optional<Url> url = Url.parse(typed);
    long before = redirect == null ? 0 : redirect.totalNanos();
    return switch (name) {
      case "http_code", "response_code" ->
          "%03d".formatted(response == null ? 0 : response.status());
      case "time_total" -> seconds(before + totalNanos());
      case "time_starttransfer" -> seconds(response == null ? 0 : before + totalNanos());
      case "time_namelookup" -> seconds(0);
      case "time_connect" -> seconds(connectNanos);
      case "time_appconnect" ->
          seconds(isReady() && url.filter(Url::isTls).isPresent() ? readyNanos : 0);
      case "time_pretransfer" -> seconds(isReady() ? readyNanos : 0);
      case "time_redirect" -> seconds(before);
      case "num_redirects" -> redirect == null ? "0" : "1";
      case "redirect_url" -> url.filter(each -> isRedirect()).map(Url::secured).orElse("");
      case "remote_ip" -> address;
      case "remote_port" ->
          url.filter(each -> response != null || !address.isEmpty())
              .map(Url::port)
              .orElse(0)
              .toString();
      case "http_version" -> response == null ? "0" : "1.1";
      case "scheme" -> url.map(Url::scheme).orElse("").toUpperCase(Locale.ROOT);
      case "method" -> method;
      case "size_header" -> Integer.toString(url.map(this::headers).orElse("").length());
      case "size_download" -> Integer.toString(size());
      case "speed_download" ->
          Long.toString(totalNanos() == 0 ? 0 : size() * SimTime.SECOND / totalNanos());
      case "content_type" -> response == null ? "" : response.contentType();
      case "exitcode" -> Integer.toString(exit.code());
      case "errormsg" -> error;
      default -> typed;
    };
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.6f", (double) nanos / SimTime.SECOND);
  }
}
