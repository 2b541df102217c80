package dev.skew.rehearse.shell.monitoring;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.HttpService;
import dev.skew.rehearse.shell.HttpService.Response;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.PublicHosts;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** {@code curl}. It addresses only simulated hosts. */
final class Curl {

  static final Options OPTIONS =
      Options.gnu("curl")
          .exitCode(2)
          .flags("-s --silent", "-S --show-error", "-f --fail", "--fail-with-body", "-i --include")
          .flags("-I --head", "-G --get", "-k --insecure", "-L --location", "-g --globoff")
          .flags("-v --verbose", "-4 --ipv4", "-N --no-buffer", "--compressed")
          .flags("--no-progress-meter", "--http1.1")
          .values("-o --output", "-w --write-out", "-m --max-time", "--connect-timeout", "--url")
          .values("-d --data --data-ascii --data-binary", "--data-raw", "--data-urlencode")
          .values("-H --header", "-X --request", "-u --user", "-A --user-agent")
          .values("--cacert", "-E --cert", "--key", "--retry", "--retry-delay")
          .flags("--retry-connrefused")
          .unsupported("-F -O -T -D -x -b -c -K -6 --form --json --proxy --resolve")
          .unsupported("--upload-file --remote-name --dump-header --unix-socket --http2");

  private static final double DEFAULT_SECONDS = 5;
  private static final int MAX_URLS = 50;
  private static final int MAX_RETRIES = 1000;
  private static final long MAX_RETRY_SECONDS = 600;

  private static final Map<Integer, String> REASONS =
      Map.ofEntries(
          Map.entry(200, "OK"),
          Map.entry(202, "Accepted"),
          Map.entry(400, "Bad Request"),
          Map.entry(404, "Not Found"),
          Map.entry(405, "Method Not Allowed"),
          Map.entry(411, "Length Required"),
          Map.entry(412, "Precondition Failed"),
          Map.entry(422, "Unprocessable Entity"),
          Map.entry(501, "Not Implemented"),
          Map.entry(502, "Bad Gateway"),
          Map.entry(503, "Service Unavailable"));
  private static final Pattern VARIABLE = Pattern.compile("%\\{(\\w*)}|%%|\\\\[nrt]");

  private static final List<String> VARIABLES =
      List.of(
          ("http_code response_code time_total time_connect time_starttransfer size_download"
                  + " content_type url url_effective exitcode errormsg")
              .split(" "));

  /**
   * How a transfer ended.
   *
   * @param nanos the delay that has yet to pass
   * @param waitedNanos the time that the server has taken
   */
  private record Result(
      @Nullable Response response, int exitCode, String error, long nanos, long waitedNanos) {}

  private final ToolSpec.Session session;
  private final Call call;
  private final Arguments args;
  private final Web web;
  private final List<String> urls = new ArrayList<>();
  private final String data;
  private final long timeoutNanos;
  private final long retries;
  private final long retrySeconds;

  private Curl(ToolSpec.Session session, Call call, Arguments args) throws OptionException {
    this.session = session;
    this.call = call;
    this.args = args;
    this.web = new Web(session, call.host());
    this.data = data();
    this.timeoutNanos = timeoutNanos();
    this.retries = Math.min(MAX_RETRIES, args.number("--retry", 0));
    this.retrySeconds = args.number("--retry-delay", 0);
    urls.addAll(args.operands());
    urls.addAll(args.values("--url"));
    if (urls.isEmpty() || urls.size() > MAX_URLS) {
      throw args.error("expected 1 to " + MAX_URLS + " URLs; try 'curl --help'");
    }
    Matcher variable = VARIABLE.matcher(args.value("-w", ""));
    while (variable.find()) {
      if (variable.group(1) != null && !VARIABLES.contains(variable.group(1))) {
        throw args.error(variable.group() + " is not supported; expected one of " + VARIABLES);
      }
    }
  }

  static Turn run(ToolSpec.Session session, Call call, Arguments args) throws OptionException {
    return new Curl(session, call, args).transfer(0, ShellAnswer.NOTHING);
  }

  private long timeoutNanos() throws OptionException {
    double least = Double.POSITIVE_INFINITY;
    for (String option : List.of("-m", "--connect-timeout")) {
      String seconds = args.value(option, "0");
      if (!seconds.matches("\\d{1,4}(?:\\.\\d*)?|\\.\\d+")) {
        throw args.error("option " + option + ": expected a proper numerical parameter");
      }
      least =
          Double.parseDouble(seconds) > 0 ? Math.min(least, Double.parseDouble(seconds)) : least;
    }
    return Math.round((Double.isFinite(least) ? least : DEFAULT_SECONDS) * SimTime.SECOND);
  }

  private String data() throws OptionException {
    List<String> parts = new ArrayList<>();
    for (Arguments.Given given : args.inOrder()) {
      String value = given.value();
      if (given.name().equals("--data-urlencode")) {
        parts.add(encoded(value));
      } else if (given.name().equals("-d") && value.startsWith("@")) {
        parts.add(read(value.substring(1)).replaceAll("[\r\n]", ""));
      } else if (given.name().equals("-d") || given.name().equals("--data-raw")) {
        parts.add(value);
      }
    }
    return String.join("&", parts);
  }

  private String encoded(String field) throws OptionException {
    int split = field.contains("=") ? field.indexOf('=') : field.indexOf('@');
    String content = field.substring(split + 1);
    String text = split >= 0 && field.charAt(split) == '@' ? read(content) : content;
    return (split > 0 ? field.substring(0, split) + "=" : "")
        + URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private String read(String file) throws OptionException {
    try {
      return session.files().read(call, file);
    } catch (FileException e) {
      throw args.error("cannot read " + file + ": " + e.getMessage());
    }
  }

  private Turn transfer(int index, ShellAnswer before) {
    if (index == urls.size()) {
      return Turn.done(before);
    }
    return attempt(index, before, 0);
  }

  private Turn attempt(int index, ShellAnswer before, int failures) {
    return fetch(urls.get(index), result -> finish(index, before, failures, result));
  }

  /** Retries a transient failure, by default after a delay that doubles from one second. */
  private Turn finish(int index, ShellAnswer before, int failures, Result result) {
    boolean isTransient =
        result.exitCode() == 28
            || (result.exitCode() == 7 && args.has("--retry-connrefused"))
            || (result.response() != null && result.response().status() == 503);
    if (isTransient && failures < retries) {
      long seconds =
          Math.min(
              MAX_RETRY_SECONDS, retrySeconds > 0 ? retrySeconds : 1L << Math.min(failures, 10));
      return new Turn.Sleep(
          Duration.ofSeconds(seconds).plusNanos(result.nanos()),
          () -> attempt(index, before, failures + 1));
    }
    Supplier<Turn> next =
        () -> deliver(index, result).andThen(answer -> transfer(index + 1, before.then(answer)));
    return result.nanos() == 0
        ? next.get()
        : new Turn.Sleep(Duration.ofNanos(result.nanos()), next);
  }

  private static Result failure(int exitCode, String error) {
    return new Result(null, exitCode, error, 0, 0);
  }

  private Turn fetch(String text, Function<Result, Turn> then) {
    if (!args.has("-g") && text.replace("[]", "").matches("(?s).*(?<!\\\\)[\\[{].*")) {
      return then.apply(
          failure(3, "URL globbing is not supported; use -g, or -G with --data-urlencode"));
    }
    Url url =
        Url.parse(args.has("-g") ? text : text.replaceAll("\\\\(?=[\\[\\]{}])", "")).orElse(null);
    if (url == null) {
      return then.apply(failure(3, "URL using bad/illegal format or missing URL"));
    }
    return unsupported(url).or(() -> connect(url)).map(then).orElseGet(() -> exchange(url, then));
  }

  private Optional<Result> unsupported(Url url) {
    if (!url.scheme().matches("https?")) {
      return Optional.of(
          failure(1, "Protocol \"" + url.scheme() + "\" is not supported in this simulation"));
    }
    Optional<PublicHosts.Site> site = session.hosts().site(url.host());
    if (site.isPresent()) {
      return connect(url)
          .or(
              () ->
                  Optional.of(
                      failure(
                          2,
                          "connected to "
                              + url.host()
                              + ", but requests to the application are not supported in this simulation; use promql probe_http_status_code")));
    }
    if (web.isVirtual(url)) {
      return Optional.of(
          failure(
              2,
              "requests to pods and their services are not supported in this simulation; use kubectl or promql"));
    }
    return web.isOtherProtocol(url)
        ? Optional.of(
            failure(2, "port " + url.port() + " is not supported in this simulation; see man curl"))
        : Optional.empty();
  }

  /** The failure to get a connection to a process that answers, if any. */
  private Optional<Result> connect(Url url) {
    return switch (web.connect(url)) {
      case UNKNOWN_HOST -> Optional.of(failure(6, "Could not resolve host: " + url.host()));
      case REFUSED ->
          Optional.of(
              failure(
                  7,
                  "Failed to connect to %s port %d: Connection refused"
                      .formatted(url.host(), url.port())));
      case SILENT -> Optional.of(timeout("Connection", 0));
      case UNANSWERED -> Optional.of(timeout("Operation", 0));
      case OPEN -> handshake(url);
    };
  }

  private Result timeout(String what, long waitedNanos) {
    String error =
        what + " timed out after " + timeoutNanos / SimTime.MILLISECOND + " milliseconds";
    return new Result(null, 28, error, Math.max(0, timeoutNanos - waitedNanos), waitedNanos);
  }

  /** The TLS handshake failure, if any, by the calling host's clock. */
  private Optional<Result> handshake(Url url) {
    if (!url.isTls()) {
      return Optional.empty();
    }
    HttpService.Certificate certificate = web.certificate(url).orElse(null);
    if (certificate == null) {
      return Optional.of(failure(35, "error:0A00010B:SSL routines::wrong version number"));
    }
    if (args.has("-k")) {
      return Optional.empty();
    }
    String authority = args.value("--cacert", "");
    if (!authority.isEmpty() && session.files().find(call, authority).isEmpty()) {
      return Optional.of(failure(77, "error setting certificate file: " + authority));
    }
    long now = session.hosts().premises().dateNanos(call.host());
    String problem = "";
    if (authority.isEmpty() && session.hosts().site(url.host()).isEmpty()) {
      problem = "unable to get local issuer certificate";
    } else if (now > certificate.notAfterNanos()) {
      problem = "certificate has expired";
    } else if (now < certificate.notBeforeNanos()) {
      problem = "certificate is not yet valid";
    }
    return problem.isEmpty()
        ? Optional.empty()
        : Optional.of(failure(60, "SSL certificate problem: " + problem));
  }

  private String method() {
    return args.value(
        "-X", args.has("-I") ? "HEAD" : data.isEmpty() || args.has("-G") ? "GET" : "POST");
  }

  /** A timeout does not interrupt the server, so it is reported once the server has finished. */
  private Turn exchange(Url url, Function<Result, Turn> then) {
    long nanos = web.roundTripNanos(url) * (url.isTls() ? 3 : 2);
    if (args.has("-m") && nanos > timeoutNanos) {
      return then.apply(timeout("Operation", 0));
    }
    long start = session.hosts().premises().nowNanos();
    return web.request(
        url,
        method(),
        data,
        response -> {
          long waited = session.hosts().premises().nowNanos() - start;
          return then.apply(
              args.has("-m") && nanos + waited > timeoutNanos
                  ? timeout("Operation", waited)
                  : result(url, response.orElse(null), nanos, waited));
        });
  }

  private Result result(Url url, @Nullable Response response, long nanos, long waitedNanos) {
    if (response == null) {
      return failure(
          2,
          "%s %s is not supported in this simulation; see man curl"
              .formatted(method(), url.path()));
    }
    boolean fails = response.status() >= 400 && (args.has("-f") || args.has("--fail-with-body"));
    String error = fails ? "The requested URL returned error: " + response.status() : "";
    return new Result(response, fails ? 22 : 0, error, nanos, waitedNanos);
  }

  private Turn deliver(int index, Result result) {
    Response response = result.response();
    String content = "";
    String errors = "";
    if (response != null) {
      content = args.has("-i") || args.has("-I") ? headers(response) : "";
      content +=
          args.has("-I") || (result.exitCode() != 0 && args.has("-f")) ? "" : response.body();
      errors = args.has("-v") ? headers(response).replaceAll("(?m)^", "< ") : "";
    }
    // Unsupported features are reported even with -s, or they would look like an outage.
    if (result.exitCode() != 0 && (!args.has("-s") || args.has("-S") || result.exitCode() <= 3)) {
      errors += "curl: (" + result.exitCode() + ") " + result.error() + "\n";
    }
    if (result.response() != null
        && result.nanos() + result.waitedNanos() == 0
        && args.value("-w", "").contains("%{time_")) {
      errors += "note: times count only the delay between two nodes; run curl on another node\n";
    }
    ShellAnswer end = new ShellAnswer(writeOut(urls.get(index), result), errors, result.exitCode());
    String file = index < args.values("-o").size() ? args.values("-o").get(index) : "-";
    if (content.isEmpty() || file.equals("-") || file.equals("/dev/stdout")) {
      return Turn.done(new ShellAnswer(content, "", 0).then(end));
    }
    try {
      return session
          .files()
          .write(call, file, content, false)
          .andThen(written -> Turn.done(written.exitCode() == 0 ? end : written.withExitCode(23)));
    } catch (FileException e) {
      return Turn.fail(23, "curl: (23) Failed writing " + file + ": " + e.getMessage());
    }
  }

  private static int size(Response response) {
    return response.body().getBytes(StandardCharsets.UTF_8).length;
  }

  private static String headers(Response response) {
    return "HTTP/1.1 %d %s\r\nContent-Type: %s\r\nContent-Length: %d\r\n\r\n"
        .formatted(
            response.status(),
            REASONS.getOrDefault(response.status(), ""),
            response.contentType(),
            size(response));
  }

  private String writeOut(String url, Result result) {
    return VARIABLE
        .matcher(args.value("-w", ""))
        .replaceAll(
            match ->
                Matcher.quoteReplacement(
                    match.group(1) == null
                        ? match.group().replace("%%", "%").translateEscapes()
                        : variable(match.group(1), url, result)));
  }

  private static String variable(String name, String url, Result result) {
    Response response = result.response();
    long answered = response == null ? 0 : result.nanos();
    return switch (name) {
      case "http_code", "response_code" ->
          "%03d".formatted(response == null ? 0 : response.status());
      case "time_total" -> seconds(result.nanos() + result.waitedNanos());
      case "time_starttransfer" -> seconds(response == null ? 0 : answered + result.waitedNanos());
      case "time_connect" -> seconds(answered / (url.startsWith("https") ? 3 : 2));
      case "size_download" -> Integer.toString(response == null ? 0 : size(response));
      case "content_type" -> response == null ? "" : response.contentType();
      case "exitcode" -> Integer.toString(result.exitCode());
      case "errormsg" -> result.error();
      default -> url;
    };
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.6f", (double) nanos / SimTime.SECOND);
  }
}
