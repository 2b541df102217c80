package dev.skew.map.coverage;

import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.assume.Aspect;
import dev.skew.rehearse.assume.SettingName;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.world.application.Endpoint;
import dev.skew.world.application.Server;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses one fault to run in place of the same fault on equivalent components. For example, of ten
 * services that are built, called and monitored alike, only one needs to go down.
 *
 * <p>Two faults are equivalent if their {@link Key keys} are equal.
 */
public final class Equivalents {

  /**
   * Everything that is taken to decide the result of a fault.
   *
   * @param part the endpoint, dependency or job of the component that the fault hits
   */
  private record Key(String catalogFault, Traits component, Traits part) {}

  /** What is compared of a component, or of a part of one. */
  private sealed interface Traits {}

  /** For what equals only itself, such as the entry service, a cluster or a scheduled job. */
  private record Named(String name) implements Traits {}

  /**
   * The traits of a component that services call.
   *
   * @param catalogFaults the faults that apply to the component as a whole
   * @param calls the number of calls per request of a user
   * @param share the share of the requests of users that need the component
   * @param callerRules the rules that watch its direct and indirect callers
   */
  private record ComponentTraits(
      String kind,
      Server server,
      Set<String> catalogFaults,
      Magnitude calls,
      Magnitude share,
      Set<IncomingCall> incoming,
      Set<Assumption> assumptions,
      Set<WatchingRules.Shape> rules,
      Set<WatchingRules.Shape> callerRules)
      implements Traits {}

  /** A setting of a component, or of the calls to it, that the scenario does not state. */
  private record Assumption(Aspect aspect, boolean isOfCaller) {}

  private record EndpointTraits(String method, Magnitude share, List<Integer> alertIndexes)
      implements Traits {}

  /**
   * An edge to a component.
   *
   * @param settings its timeout, retries and so on, without the names of its ends
   * @param dependence how much the caller needs the component
   */
  private record IncomingCall(CallGraph.Call settings, Magnitude dependence) {}

  /**
   * A share, in steps of about 5% of its size. With larger steps, components on both sides of a
   * threshold would become equivalent once a rule that tells them apart is deleted.
   */
  private record Magnitude(long exponent) {
    private static final double STEP = 1.05;

    static Magnitude of(double share) {
      return new Magnitude(Math.round(Math.log(Math.min(1, share)) / Math.log(STEP)));
    }
  }

  private final Components components;
  private final WatchingRules rules;
  private final List<ApplicableFault> faults;
  private final List<SettingName> assumed;
  private final Map<String, Traits> traitsByComponent = new HashMap<>(); // never iterated

  /**
   * Takes the testable alerts of each version of the rules, and the settings that are only assumed.
   */
  public Equivalents(
      Components components,
      List<List<AdoptedAlert>> versions,
      Routing routing,
      List<ApplicableFault> faults,
      List<SettingName> assumed) {
    this.components = components;
    this.rules = new WatchingRules(components, versions, routing);
    this.faults = faults;
    this.assumed = assumed;
  }

  /** By the name of each fault, the fault that runs in its place, which can be itself. */
  public Map<String, ApplicableFault> representatives() {
    Map<String, Key> keys = new LinkedHashMap<>();
    Map<Key, ApplicableFault> chosen = new HashMap<>(); // never iterated
    for (ApplicableFault fault : faults) {
      Key key = new Key(catalogName(fault), traitsOf(fault.component()), traitsOfPart(fault));
      keys.put(fault.name(), key);
      chosen.merge(
          key, fault, (first, next) -> importance(next) > importance(first) ? next : first);
    }
    Map<String, ApplicableFault> representatives = new LinkedHashMap<>();
    keys.forEach((name, key) -> representatives.put(name, Objects.requireNonNull(chosen.get(key))));
    return representatives;
  }

  /** How much users depend on what a fault hits. The most important of equivalent faults runs. */
  private double importance(ApplicableFault fault) {
    return components.share(fault.component()) + components.share(fault.target().part());
  }

  private Traits traitsOfPart(ApplicableFault fault) {
    String part = fault.target().part();
    if (components.kinds().containsKey(part)) {
      return traitsOf(part);
    }
    for (Endpoint endpoint : components.application().endpointsOf(fault.component())) {
      if (endpoint.name().equals(part)) {
        return new EndpointTraits(
            endpoint.method(),
            Magnitude.of(endpoint.share()),
            rules.indexesOfAlertsOn(endpoint.path()));
      }
    }
    return new Named(part);
  }

  private Traits traitsOf(String component) {
    return traitsByComponent.computeIfAbsent(component, this::describe);
  }

  private Traits describe(String component) {
    List<CallGraph.Call> calls = components.callsTo(component);
    if (calls.isEmpty()) {
      return new Named(component);
    }
    return new ComponentTraits(
        components.kinds().getOrDefault(component, component),
        components.application().serverOf(component),
        catalogFaultsOf(component),
        Magnitude.of(components.callsPerRequest(component)),
        Magnitude.of(components.share(component)),
        calls.stream().map(this::incoming).collect(Collectors.toSet()),
        assumptionsAbout(component),
        rules.of(component),
        rules.ofCallersOf(component));
  }

  private Set<Assumption> assumptionsAbout(String component) {
    return assumed.stream()
        .filter(each -> each.component().equals(component) || each.callee().equals(component))
        .map(each -> new Assumption(each.aspect(), each.callee().equals(component)))
        .collect(Collectors.toSet());
  }

  private IncomingCall incoming(CallGraph.Call call) {
    double dependence = components.share(call.to()) / components.share(call.from());
    return new IncomingCall(call.between("", "").forShare(1), Magnitude.of(dependence));
  }

  private Set<String> catalogFaultsOf(String component) {
    return faults.stream()
        .filter(fault -> fault.component().equals(component) && fault.target().part().isEmpty())
        .map(Equivalents::catalogName)
        .collect(Collectors.toSet());
  }

  private static String catalogName(ApplicableFault fault) {
    return fault.entry().fault().name();
  }
}
