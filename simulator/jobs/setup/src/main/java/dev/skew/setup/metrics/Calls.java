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
          "(?:[a-z]+:///?(?:[^/?#]*@)?(?!.*@))?((?=[\\d.]*[a-z])\\w[\\w.-]{0,252})(?::(\\d{1,5}))?([/?][^@]*)?");

  private static final Pattern NO_NAME =
      Pattern.compile("unknown(_service.*)?|none|localhost|(inbound)?passthroughcluster.*");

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
      String workload = host(each.labels.get(source.get("callee").get(0)));
      if (!workload.isEmpty() && !host(source.value("service", each.labels)).isEmpty()) {
        workloads.put(source.value("service", each.labels), workload); // the busiest remains
      }
    }
    this.incoming = counts(all).collect(groupingBy(this::callee)); // never iterated
  }

  /**
   * Of the sources that show a call, takes the first.
   *
   * @param isSelected whether a namespace is
   */
  static List<ObservedCall> of(Collection<Series> series, Predicate<String> isSelected) {
    Map<Optional<CallSource>, List<Series>> bySource = // never iterated
        series.stream().collect(groupingBy(each -> CallSource.of(each.labels.metric())));
    List<Found> found = new ArrayList<>();
    for (CallSource source : CallSource.ALL) {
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
            || source.has("connections")
            || Products.byName(next.call.callee()).filter(p -> p.kind().holdsData()).isPresent());
  }

  private List<Found> find() {
    Stream<Series> once =
        group(all.stream(), each -> source.value("caller", each.labels) + " " + callee(each))
            .flatMap(this::ofBestReporter)
            .filter(each -> !callee(each).isEmpty() && !source.is("skip", each.labels))
            .filter(each -> isFromOutside(each) ? entersSelection(each) : !caller(each).isEmpty())
            .filter(each -> kind(each) != Kind.REQUEST || !caller(each).equals(callee(each)));
    return group(once, each -> caller(each) + " " + callee(each) + " " + kind(each))
        .filter(each -> counts(each).findAny().isPresent())
        .map(this::call)
        .toList();
  }

  private static Stream<List<Series>> group(Stream<Series> series, Function<Series, String> key) {
    return series.collect(groupingBy(key, TreeMap::new, toList())).values().stream();
  }

  private Stream<Series> ofBestReporter(List<Series> series) {
    int best = counts(series).mapToInt(s -> source.rank("reporters", s.labels)).min().orElse(0);
    return series.stream().filter(each -> source.rank("reporters", each.labels) == best);
  }

  private Found call(List<Series> series) {
    Series top = counts(series).max(Comparator.comparing(Series::value)).orElseThrow();
    Map<String, Map<Labels, Double>> samples = new TreeMap<>();
    for (Series each : series) {
      samples
          .computeIfAbsent(each.labels.metric(), key -> new LinkedHashMap<>())
          .merge(each.labels, each.value, Double::sum);
    }
    boolean isCounted = !source.has("connections");
    boolean hasRates = isCounted && series.stream().allMatch(each -> each.program.hasRates);
    double requests = requestsOf(top);
    String port = source.value("port", top.labels);
    String address =
        source.values("callee", top.labels).filter(s -> !host(s).isEmpty()).findFirst().orElse("");
    port = port.matches("\\d{1,5}") ? port : part(address, 2);
    ObservedCall call =
        new ObservedCall(
            caller(top),
            callee(top),
            port.isEmpty() ? 0 : Integer.parseInt(port),
            kind(top),
            host(source.value("system", top.labels)),
            Traffic.ofCalls(source, samples, hasRates),
            isCounted && requests > 0
                ? OptionalDouble.of(sum(counts(series)) / requests)
                : OptionalDouble.empty(),
            source.counter().replaceFirst("_count$", ""));
    return new Found(
        call, names("caller", call.caller(), top), names("callee", call.callee(), top));
  }

  /** The requests that the caller answered, in the unit and the sample of its calls. */
  private double requestsOf(Series call) {
    if (!source.has("caller")) {
      return Traffic.countOf(call.program.families());
    }
    List<Series> received =
        incoming.getOrDefault(caller(call), List.of()).stream()
            .filter(
                each -> !caller(call).isEmpty() && isIn("callee", each) && kind(each) != Kind.QUERY)
            .toList();
    double served = sum(received.stream().filter(each -> source.is("served", each.labels)));
    return served > 0 ? served : sum(ofBestReporter(received));
  }

  private Stream<Series> counts(List<Series> series) {
    String counter = source.counter();
    return series.stream().filter(each -> each.labels.metric().equals(counter));
  }

  private static double sum(Stream<Series> series) {
    return series.mapToDouble(Series::value).sum();
  }

  private boolean isIn(String side, Series series) {
    return isSelected.test(source.value(side + "-namespace", series.labels));
  }

  /** A virtual node has no namespace, and belongs to that of its caller. */
  private boolean entersSelection(Series series) {
    return isIn(
        source.value("callee-namespace", series.labels).isEmpty() ? "caller" : "callee", series);
  }

  private boolean isFromOutside(Series series) {
    return source.is("users", series.labels) || !isIn("caller", series);
  }

  private String caller(Series series) {
    if (!source.has("caller")) {
      return series.program.name();
    }
    return isFromOutside(series) ? "" : hosts("caller", series).findFirst().orElse("");
  }

  private String callee(Series series) {
    boolean isReached = !host(series.labels.get(source.get("callee").get(0))).isEmpty();
    String name = hosts("callee", series).findFirst().orElse("");
    return isReached ? name : workloads.getOrDefault(source.value("service", series.labels), name);
  }

  private Kind kind(Series series) {
    Kind other = source.is("message", series.labels) ? Kind.MESSAGE : Kind.REQUEST;
    return source.is("query", series.labels) ? Kind.QUERY : other;
  }

  /** The names of one side, without the namespace and the domain of a cluster. */
  private Set<String> names(String side, String name, Series series) {
    return Stream.concat(Stream.of(name), hosts(side, series).filter(each -> !name.isEmpty()))
        .map(each -> each.toLowerCase(Locale.ROOT))
        .map(each -> each.replaceFirst("^([^.]+)\\.[^.]+(\\.svc(\\..*)?)?$", "$1"))
        .collect(Collectors.toSet());
  }

  private Stream<String> hosts(String side, Series series) {
    return source.values(side, series.labels).map(Calls::host).filter(each -> !each.isEmpty());
  }

  /** Empty unless the value of a label has a plain name. */
  private static String host(String value) {
    String host = part(value, 1);
    return NO_NAME.matcher(host).matches() ? "" : host;
  }

  private static String part(String address, int group) {
    Matcher parts = ADDRESS.matcher(address.toLowerCase(Locale.ROOT));
    return address.length() < 500 && parts.matches() && parts.group(group) != null
        ? parts.group(group)
        : "";
  }
}
