package dev.skew.system.service.incident;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.CheckRequests;
import dev.skew.rehearse.adopt.MetricGuess;
import dev.skew.rehearse.incident.sheet.ServiceNames;
import dev.skew.world.meter.Signal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A row of {@code request-metrics.txt}.
 *
 * @param timer the name of a histogram or summary, without its suffix
 * @param seconds the unit of the timer
 */
record RequestMetric(
    String counter,
    String timer,
    double seconds,
    String service,
    String caller,
    Predicate<Labels> filter) {
  private static final String OWN = "own";

  static final List<RequestMetric> KNOWN =
      BundledText.lines(RequestMetric.class, "request-metrics.txt").stream()
          .map(line -> of(line.split(" +", 6)))
          .toList();

  private static final Pattern SHARED_JOB =
      Pattern.compile("|service|kube.*|.*(pods|endpoints|services|containers)|docker|consul");
  private static final Pattern STATUS =
      Pattern.compile(
          "(http_|envoy_|grpc_)?(response_)?(status|code|status_code)(_class)?|error_type");

  /** A client that got no response reports 0 or the kind of its error. */
  private static final Pattern FAILURE =
      Pattern.compile(
          "5(\\d\\d|xx)?|0|(IO|CLIENT)_ERROR|Internal|Unavailable|Unknown|DeadlineExceeded|DataLoss");

  /** The same gRPC statuses as numbers, which Istio reports next to HTTP status 200. 0 is OK. */
  private static final Pattern GRPC_FAILURE = Pattern.compile("2|4|13|14|15");

  private static RequestMetric of(String[] cells) {
    String[] filter = cells[5].split("=", 2);
    Pattern values = Pattern.compile(filter.length == 2 ? filter[1] : "");
    return new RequestMetric(
        cells[0],
        cells[1],
        cells[2].equals("ms") ? 1e-3 : 1,
        cells[3],
        cells[4],
        labels -> values.matcher(labels.get(filter[0])).matches());
  }

  /** A team's own metric, if {@code skew init} takes its name for the requests of a service. */
  static Optional<RequestMetric> guess(String metric) {
    return MetricGuess.of(metric)
        .filter(guess -> guess.signal() == Signal.REQUEST_DURATION && guess.where().isEmpty())
        .filter(guess -> !metric.matches("prom.*|.*_bucket"))
        .map(
            guess ->
                new RequestMetric(
                    guess.name() + (guess.name().equals(metric) ? "" : "_count"),
                    guess.name(),
                    guess.unit() == Binding.Unit.SECONDS ? 1 : 1e-3,
                    OWN,
                    "-",
                    labels -> true));
  }

  List<String> names() {
    return List.of(counter, timer + "_sum", timer + "_count");
  }

  /** Whether callers export it. Clients of data stores do so too, without any service. */
  boolean isOfCallers() {
    return caller.equals(OWN);
  }

  /** The service that answers the requests of a series; empty if they do not count. */
  String serviceOf(Labels series) {
    // The clients of a simulation label their requests with the name of their workload.
    boolean isWorkload =
        series.get("instance").startsWith("client-") && series.get("job").equals("client");
    return filter.test(series) && !isWorkload && !CheckRequests.areCountedBy(series)
        ? name(service, series)
        : "";
  }

  /** Returns an empty string if it is unknown. */
  String callerOf(Labels series) {
    return name(caller, series);
  }

  private static String name(String column, Labels series) {
    if (column.equals(OWN) || column.startsWith("=")) {
      return column.equals(OWN) ? exporterOf(series) : column.substring(1);
    }
    return Stream.of(column.split(","))
        .map(label -> series.get(label).replaceFirst("^.*\\|", "").replaceFirst("[.:].*", ""))
        .map(ServiceNames::of)
        .filter(name -> !name.matches("|unknown|none|localhost"))
        .map(Measured::nameOf)
        .findFirst()
        .orElse("");
  }

  /** The service whose target exports a series. */
  static String exporterOf(Labels series) {
    String job = series.get("job").substring(series.get("job").lastIndexOf('/') + 1);
    return Stream.of(
            Stream.of("service_name", "application", "app_kubernetes_io_name", "app", "service")
                .map(series::get)
                .map(ServiceNames::of),
            Stream.of(job).filter(SHARED_JOB.asMatchPredicate().negate()).map(ServiceNames::of),
            Stream.of(series.get("pod"), series.get("instance").replaceFirst("[.:].*", ""))
                .map(ServiceNames::ofInstance))
        .flatMap(Function.identity())
        .filter(name -> !name.isEmpty())
        .map(Measured::nameOf)
        .findFirst()
        .orElse("");
  }

  /** Whether a series tells failures from successes. */
  boolean hasOutcome(Labels series) {
    return isOfCallers() || series.names().stream().anyMatch(STATUS.asMatchPredicate());
  }

  static boolean isFailure(Labels series) {
    return series.get("error_type").matches("\\D.*")
        || series.names().stream()
            .anyMatch(name -> STATUS.matcher(name).matches() && isFailure(name, series.get(name)));
  }

  private static boolean isFailure(String label, String status) {
    boolean isGrpcNumber = label.startsWith("grpc_") && status.matches("\\d+");
    return (isGrpcNumber ? GRPC_FAILURE : FAILURE).matcher(status).matches();
  }
}
