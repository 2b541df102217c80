package dev.skew.rehearse.assume;

import dev.skew.kernel.text.Listing;
import dev.skew.world.application.Kind;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The settings that answers can state in one scenario, and why the others do not apply. */
final class StatableSettings {
  private static final int MAX_LISTED = 6;

  private final ServiceEntries services;
  private final Set<SettingName> known;

  StatableSettings(ServiceEntries services) {
    this.services = services;
    this.known = new LinkedHashSet<>(services.statable());
  }

  /** The settings that a name stands for: one, or those of all calls of a component. */
  List<SettingName> meantBy(SettingName name) {
    return known.stream().filter(name::includes).toList();
  }

  /** Only a call with a pool can wait for a connection. */
  void setPool(SettingName call, boolean hasPool) {
    SettingName wait = new SettingName(call.component(), call.callee(), Aspect.WAIT);
    if (hasPool) {
      known.add(wait);
    } else {
      known.remove(wait);
    }
  }

  /** Whether a value holds although there is no key for it, as a route is never optional. */
  boolean holdsAnyway(SettingValue value) {
    SettingName name = value.name();
    boolean hasCall =
        services.graph.calleesOf(name.component()).stream()
            .anyMatch(each -> name.callee().isEmpty() || each.equals(name.callee()));
    return hasCall
        && meantBy(name).isEmpty()
        && ((name.aspect() == Aspect.WAIT && value.is(Aspect.NONE))
            || (name.aspect() == Aspect.OPTIONAL
                && value.is("false")
                && services.kindOf(name.component()) instanceof Kind.Ingress));
  }

  boolean isComponent(String name) {
    return services.graph.serviceNames().contains(name)
        || services.graph.edges().stream().anyMatch(each -> each.to().equals(name));
  }

  /** Why a setting does not apply, and which do. Empty if the scenario lacks its components. */
  Optional<String> whyNot(SettingName name) {
    String component = name.component();
    if (name.aspect() == Aspect.PATIENCE
        || (component.equals(Aspect.USERS) && !isComponent(component))) {
      return Optional.of(
          services.root.itemsAt("workloads").isEmpty()
              ? "the file has no workloads"
              : "the users have one setting, users.patience, which is their own timeout");
    }
    if (!isComponent(component) || !(name.callee().isEmpty() || isComponent(name.callee()))) {
      return Optional.empty();
    }
    List<String> callees = services.graph.calleesOf(component);
    boolean lacksCall =
        name.isOfCalls()
            && (name.callee().isEmpty() ? callees.isEmpty() : !callees.contains(name.callee()));
    if (lacksCall && !callees.isEmpty()) {
      return Optional.of(
          "%s does not call %s, but %s"
              .formatted(component, name.callee(), Listing.of(callees, MAX_LISTED)));
    }
    return Optional.of(
        (lacksCall ? component + " makes no calls" : obstacle(name))
            + "; "
            + settingsOf(component));
  }

  private String obstacle(SettingName name) {
    String component = name.component();
    Kind kind = services.kindOf(component);
    if (services.isDataStore(component)) {
      return component + " is a data store";
    }
    if (kind instanceof Kind.Plain && name.isOfCalls()) {
      SettingName pool = new SettingName(component, name.callee(), Aspect.POOL);
      return meantBy(pool).isEmpty()
          ? "only the jobs of %s make the call, so it has no edge".formatted(component)
          : "there is no pool to wait for, unless %s gives its size".formatted(pool.text());
    }
    return "%s is %s, which has no setting %s"
        .formatted(component, noun(kind), name.aspect().label());
  }

  private static String noun(Kind kind) {
    if (kind instanceof Kind.Plain) {
      return "an application";
    }
    if (kind instanceof Kind.Ingress) {
      return "an ingress";
    }
    if (kind instanceof Kind.Cache) {
      return "a cache";
    }
    if (kind instanceof Kind.MessageQueue) {
      return "a queue";
    }
    return kind instanceof Kind.Prober ? "a prober" : "an outside service";
  }

  private String settingsOf(String component) {
    List<String> labels =
        known.stream()
            .filter(each -> each.component().equals(component) && each.aspect() != Aspect.PATIENCE)
            .map(each -> each.aspect().label())
            .distinct()
            .toList();
    return labels.isEmpty()
        ? "state the settings of the calls to it, as in CALLER:%s.timeout".formatted(component)
        : "its settings are " + String.join(", ", labels);
  }

  /** The remedy for a name whose components the scenario lacks. */
  String alike(SettingName name) {
    List<String> alike =
        known.stream()
            .filter(each -> each.aspect() == name.aspect())
            .sorted(Comparator.comparing(each -> !each.component().equals(name.component())))
            .map(SettingName::text)
            .toList();
    return alike.isEmpty() ? "remove it" : "it has " + Listing.of(alike, MAX_LISTED);
  }
}
