package dev.skew.rehearse.monitor;

import dev.skew.observe.binding.Binding;
import dev.skew.observe.binding.PossibleSignals;
import dev.skew.world.meter.Signal;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Every signal with typical attributes, for checking rules without a scenario. */
public final class ExampleSignals {
  /** The application server that planned faults hit. */
  public static final String SERVER = "web";

  /** The group of machines that planned faults of hosts hit. */
  public static final String HOSTS = "api-gw";

  /** The other components of the planned application, by the first word of their signals. */
  private static final Map<String, String> COMPONENTS =
      Map.of(
          "INGRESS", "gateway", "CACHE", "pages", "QUEUE", "emails", "MESSAGE", "mailer", "PROBE",
          "prober");

  private static final List<String> ALL_COMPONENTS =
      Stream.of(Signal.values()).map(ExampleSignals::componentOf).distinct().toList();

  /** They need settings that the planned application does not have. */
  private static final Set<Signal> UNPLANNED =
      EnumSet.of(
          Signal.HEAP_USED,
          Signal.HEAP_MAX,
          Signal.EVENT_LOOP_LAG,
          Signal.CACHE_MEMORY_USED,
          Signal.CACHE_MEMORY_MAX,
          Signal.QUEUE_DEAD_LETTERS);

  private static final String CALLEE = "orders";

  private static final List<String> FAILURES = List.of("200", "500", "503", "504");
  static final List<String> STATUSES =
      List.of(
          "200", "302", "400", "401", "403", "404", "405", "406", "408", "409", "413", "422", "423",
          "429", "500", "501", "502", "503", "504");
  private static final String VERSION = "v2.1.0";
  private static final Set<String> NAMED = Set.of("route", "pool", "cache", "queue", "name");

  /** An alternative of an anchored expression that matches only itself. */
  private static final Pattern LITERAL = Pattern.compile("(?<=[:|])([\\w/-]+)(?=[|)])");

  private static final int MAX_NAMES = 10;
  static final String URL = "https://example.com";

  private ExampleSignals() {}

  /** The service of the planned application that has a signal. */
  public static String componentOf(Signal signal) {
    return COMPONENTS.getOrDefault(signal.name().split("_", 2)[0], SERVER);
  }

  /** The services of the planned application that have signals. */
  public static List<String> components() {
    return ALL_COMPONENTS;
  }

  /** The signals of a service that only calls other services. */
  static PossibleSignals ofCaller(List<String> peers) {
    PossibleSignals signals = new PossibleSignals();
    signals.addRequests(List.of(""), List.of(""), FAILURES);
    signals.addCalls(peers, FAILURES);
    signals.add(Signal.DEPENDENCY_UP, peers);
    signals.add(Signal.BUILD_INFO, List.of(VERSION));
    for (Signal signal : Signal.values()) {
      if (signal.attributes().isEmpty() && !UNPLANNED.contains(signal)) {
        signals.add(signal);
      }
    }
    return signals;
  }

  /**
   * The signals of a component of the planned application, with the names that bindings select. Any
   * other service has those of all components.
   */
  static PossibleSignals of(String service, List<String> stores, List<Binding> bindings) {
    Predicate<Signal> has =
        signal ->
            !UNPLANNED.contains(signal)
                && (!components().contains(service) || componentOf(signal).equals(service));
    PossibleSignals signals = new PossibleSignals();
    if (has.test(Signal.CALL_DURATION)) {
      signals.addCalls(List.of(CALLEE), STATUSES);
      signals.addQueries(stores);
      signals.add(Signal.DEPENDENCY_UP, List.of(CALLEE));
      signals.add(Signal.DEPENDENCY_UP, stores);
    }
    Stack.ofBindings(bindings)
        .flatMap(match -> match.stack().healthPath())
        .filter(path -> has.test(Signal.REQUEST_DURATION))
        .ifPresent(
            path ->
                signals.add(
                    Signal.REQUEST_DURATION,
                    List.of("GET"),
                    List.of(path),
                    List.of("200", "503"),
                    List.of("")));
    for (Signal signal : Signal.values()) {
      Function<String, Collection<String>> values =
          attribute ->
              Stream.concat(
                      valuesOf(signal, attribute, stores).stream(),
                      selectedNames(attribute, bindings))
                  .toList();
      if (has.test(signal) && signal == Signal.REQUEST_DURATION) {
        signals.addRequests(values.apply("method"), values.apply("route"), STATUSES);
      } else if (has.test(signal) && !signal.attributes().contains("peer")) {
        signals.add(signal, values);
      }
    }
    return signals;
  }

  private static Stream<String> selectedNames(String attribute, List<Binding> bindings) {
    return bindings.stream()
        .filter(each -> NAMED.contains(attribute))
        .flatMap(each -> Stream.ofNullable(each.where().get(attribute)))
        .flatMap(regex -> LITERAL.matcher(regex.pattern()).results())
        .map(match -> match.group(1))
        .distinct()
        .limit(MAX_NAMES);
  }

  private static List<String> valuesOf(Signal signal, String attribute, List<String> stores) {
    return switch (attribute) {
      case "method" -> List.of("GET", "POST");
      case "route", "path" -> List.of("/");
      case "status" -> STATUSES;
      case "pool" -> stores;
      case "host" -> List.of("example.com");
      case "backend" -> List.of(SERVER);
      case "server" -> List.of(SERVER + "-0");
      case "queue", "cache" ->
          List.of(componentOf(attribute.equals("queue") ? Signal.QUEUE_DEPTH : signal));
      case "result" ->
          signal == Signal.CACHE_LOOKUPS ? List.of("hit", "miss") : List.of("success", "failure");
      case "partition" -> List.of("0");
      case "target" -> List.of(URL);
      case "version" -> List.of(VERSION);
      default -> List.of("export");
    };
  }
}
