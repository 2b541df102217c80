package dev.skew.setup.metrics;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.CheckRequests;
import dev.skew.rehearse.init.Products;
import dev.skew.setup.metrics.ObservedCall.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The calls that one source shows. */
final class Calls {

  /** A host and its port, alone or in a URL. IP addresses are not names. */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:[a-z]+:///?(?:[^/?#]*@)?(?!.*@))?(?<host>(?=[\\d.]*[a-z])\\w[\\w.-]{0,252})(?::(?<port>\\d{1,5}))?([/?][^@]*)?");

  private static final Pattern NO_NAME =
      Pattern.compile("unknown(_service.*)?|none|localhost|(inbound)?passthroughcluster.*");

  private static final int MAX_ADDRESS_LENGTH = 500;

  /** A series with its count or its rate, and the program that exports it. */
  record Series(Program program, Labels labels, double value) {}

  /** A call, with all names of its two sides. */
  private record Found(ObservedCall call, Set<String> callers, Set<String> callees) {}

  private final CallSource source;
  private final List<Series> all;
  private final Predicate<String> isSelected;
  private final Map<String, String> workloads = new HashMap<>(); // by service; never iterated
  private final Map<String, List<Series>> incoming;

  private Calls(CallSource source, List<Series> series, Predicate<String> isSelected) {
    this.source = source;
    this.isSelected = isSelected;
    this.all = series.stream().filter(each -> !CheckRequests.areCountedBy(each.labels)).toList();
    for (Series each : counts(all).sorted(Comparator.comparing(Series::value)).toList()) {
      String workload = reachedWorkload(each);
      String service = source.service(each.labels);
      if (!workload.isEmpty() && !host(service).isEmpty()) {
        workloads.put(service, workload); // the busiest comes last, and remains
      }
    }
    this.incoming = counts(all).collect(groupingBy(this::callee)); // never iterated
  }

  /**
   * The calls in the series of all sources. If several show the same call, the first counts.
   *
   * @param isSelected whether the user has selected a namespace
   */
  static List<ObservedCall> of(Collection<Series> series, Predicate<String> isSelected) {
    Map<Optional<CallSource>, List<Series>> bySource = // never iterated
        series.stream().collect(groupingBy(each -> CallSources.of(each.labels.metric())));
    List<Found> found = new ArrayList<>();
    for (CallSource source : CallSources.ALL) {
      Calls calls =
          new Calls(source, bySource.getOrDefault(Optional.of(source), List.of()), isSelected);
      List<Found> more = new ArrayList<>(calls.find());
      more.removeIf(next -> found.stream().anyMatch(each -> calls.repeats(each, next)));
      found.addAll(more);
    }
    return found.stream().map(Found::call).toList();
  }

  /** Connections and virtual nodes do not tell queries from requests. */
  private boolean repeats(Found first, Found next) {
    return !Collections.disjoint(first.callers, next.callers)
        && !Collections.disjoint(first.callees, next.callees)
        && (first.call.kind() == next.call.kind()
            || source.countsConnections()
            || Products.byName(next.call.callee()).filter(p -> p.kind().holdsData()).isPresent());
  }

  private List<Found> find() {
    Stream<Series> countedOnce =
        group(all.stream(), each -> callerLabels(each).findFirst().orElse("") + " " + callee(each))
            .flatMap(this::ofBestReporter)
            .filter(this::showsDependency);
    return group(countedOnce, each -> caller(each) + " " + callee(each) + " " + kind(each))
        .filter(each -> counts(each).findAny().isPresent())
        .map(this::call)
        .toList();
  }

  private boolean showsDependency(Series series) {
    if (callee(series).isEmpty() || source.isBlocked(series.labels)) {
      return false;
    }
    boolean callsItself = kind(series) == Kind.REQUEST && caller(series).equals(callee(series));
    return !callsItself
        && (isFromOutside(series) ? entersSelection(series) : !caller(series).isEmpty());
  }

  private static Stream<List<Series>> group(Stream<Series> series, Function<Series, String> key) {
    return series.collect(groupingBy(key, TreeMap::new, toList())).values().stream();
  }

  private Stream<Series> ofBestReporter(List<Series> series) {
    int best = counts(series).mapToInt(each -> source.reporterRank(each.labels)).min().orElse(0);
    return series.stream().filter(each -> source.reporterRank(each.labels) == best);
  }

  private Found call(List<Series> series) {
    Series busiest = counts(series).max(Comparator.comparing(Series::value)).orElseThrow();
    Map<String, Map<Labels, Double>> samples = new TreeMap<>();
    for (Series each : series) {
      samples
          .computeIfAbsent(each.labels.metric(), key -> new LinkedHashMap<>())
          .merge(each.labels, each.value, Double::sum);
    }
    boolean isCounted = !source.countsConnections();
    boolean hasRates = isCounted && series.stream().allMatch(each -> each.program.hasRates);
    double requests = requestsOf(busiest);

    ObservedCall call =
        new ObservedCall(
            caller(busiest),
            callee(busiest),
            port(busiest),
            kind(busiest),
            host(source.system(busiest.labels)),
            Traffic.ofCalls(source, samples, hasRates),
            isCounted && requests > 0
                ? OptionalDouble.of(sum(counts(series)) / requests)
                : OptionalDouble.empty(),
            source.counter().replaceFirst("_count$", ""));
    return new Found(
        call,
        aliases(call.caller(), callerLabels(busiest)),
        aliases(call.callee(), calleeLabels(busiest)));
  }

  /** The requests that the caller answered, in the unit and the sample of its calls. */
  private double requestsOf(Series call) {
    if (source.caller().isEmpty()) {
      return Traffic.countOf(call.program.families());
    }
    List<Series> received =
        incoming.getOrDefault(caller(call), List.of()).stream()
            .filter(
                each ->
                    !caller(call).isEmpty()
                        && isSelected.test(calleeNamespace(each))
                        && kind(each) != Kind.QUERY)
            .toList();
    double served = sum(received.stream().filter(each -> source.isReportedByCallee(each.labels)));
    return served > 0 ? served : sum(ofBestReporter(received));
  }

  private Stream<Series> counts(List<Series> series) {
    String counter = source.counter();
    return series.stream().filter(each -> each.labels.metric().equals(counter));
  }

  private static double sum(Stream<Series> series) {
    return series.mapToDouble(Series::value).sum();
  }

  /** A virtual node has no namespace, and belongs to that of its caller. */
  private boolean entersSelection(Series series) {
    String namespace = calleeNamespace(series);
    return isSelected.test(namespace.isEmpty() ? callerNamespace(series) : namespace);
  }

  private boolean isFromOutside(Series series) {
    return source.isFromUsers(series.labels) || !isSelected.test(callerNamespace(series));
  }

  private String callerNamespace(Series series) {
    return source.caller().map(side -> side.namespaceIn(series.labels)).orElse("");
  }

  private String calleeNamespace(Series series) {
    return source.callee().namespaceIn(series.labels);
  }

  private Stream<String> callerLabels(Series series) {
    return source.caller().stream().flatMap(side -> side.namesIn(series.labels));
  }

  private Stream<String> calleeLabels(Series series) {
    return source.callee().namesIn(series.labels);
  }

  /** Returns an empty string for users, and for callers outside the selected namespaces. */
  private String caller(Series series) {
    if (source.caller().isEmpty()) {
      return series.program.name();
    }
    return isFromOutside(series) ? "" : hosts(callerLabels(series)).findFirst().orElse("");
  }

  /** A call that reached no workload counts for the workload that usually answers its service. */
  private String callee(Series series) {
    String name = hosts(calleeLabels(series)).findFirst().orElse("");
    return reachedWorkload(series).isEmpty()
        ? workloads.getOrDefault(source.service(series.labels), name)
        : name;
  }

  private String reachedWorkload(Series series) {
    return host(series.labels.get(source.callee().names().get(0)));
  }

  private Kind kind(Series series) {
    return source.kind(series.labels);
  }

  /**
   * The port of a series, from its own label, or else from the callee's address; 0 if it is
   * unknown.
   */
  private int port(Series series) {
    String port = source.port(series.labels);
    if (port.matches("\\d{1,5}")) {
      return Integer.parseInt(port);
    }
    return calleeLabels(series)
        .filter(value -> !host(value).isEmpty())
        .findFirst()
        .flatMap(Calls::parse)
        .map(address -> address.group("port"))
        .map(Integer::valueOf)
        .orElse(0);
  }

  /** All names of one side, without the namespace and the domain of a cluster. */
  private static Set<String> aliases(String name, Stream<String> labels) {
    return Stream.concat(Stream.of(name), name.isEmpty() ? Stream.empty() : hosts(labels))
        .map(each -> each.toLowerCase(Locale.ROOT))
        .map(each -> each.replaceFirst("^([^.]+)\\.[^.]+(\\.svc(\\..*)?)?$", "$1"))
        .collect(Collectors.toSet());
  }

  private static Stream<String> hosts(Stream<String> labels) {
    return labels.map(Calls::host).filter(each -> !each.isEmpty());
  }

  /** Returns an empty string unless the value of a label has a plain name. */
  private static String host(String value) {
    return parse(value)
        .map(address -> address.group("host"))
        .filter(host -> !NO_NAME.matcher(host).matches())
        .orElse("");
  }

  private static Optional<Matcher> parse(String address) {
    Matcher parts = ADDRESS.matcher(address.toLowerCase(Locale.ROOT));
    return address.length() < MAX_ADDRESS_LENGTH && parts.matches()
        ? Optional.of(parts)
        : Optional.empty();
  }
}
