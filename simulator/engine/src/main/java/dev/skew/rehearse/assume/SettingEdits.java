package dev.skew.rehearse.assume;

import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.YamlCopy;
import dev.skew.kernel.text.YamlPatch;
import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.application.Kind;
import dev.skew.world.fault.Quantities;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** States settings in the text of a scenario, as its author would. */
public final class SettingEdits {
  /**
   * With this many requests in the lifetime of an entry, its expiry hardly lowers the hit ratio.
   */
  private static final int REQUESTS_PER_ENTRY = 20;

  private final ServiceEntries services;
  private final List<SettingName> known;
  private final YamlCopy document;
  private final DraftedValues original;
  private DraftedValues drafted;

  /** Takes a valid text with the services and workloads of the scenario. */
  public SettingEdits(String text, Scenario scenario) {
    this.services = new ServiceEntries(text, scenario);
    this.known = services.names();
    this.document = YamlCopy.of(services.root);
    this.original = DraftedValues.of(services);
    this.drafted = original;
  }

  /** Lists under {@code draft.assumed} what a new draft has written without evidence. */
  public SettingEdits markAsDrafted() {
    drafted = DraftedValues.ofNewDraft(services);
    return this;
  }

  /** Whether the scenario has the component or the call of a setting. */
  public boolean has(SettingName name) {
    return known.stream().anyMatch(resolve(name)::includes);
  }

  /** A setting under the names of the scenario, given those or the user's own. */
  public SettingName resolve(SettingName name) {
    return new SettingName(
        resolve(name.component()),
        name.callee().isEmpty() ? "" : resolve(name.callee()),
        name.aspect());
  }

  private String resolve(String component) {
    boolean isExact =
        services.graph.serviceNames().contains(component)
            || services.graph.edges().stream().anyMatch(each -> each.to().equals(component));
    return isExact ? component : ComponentNames.of(services.scenario).resolve(component);
  }

  /**
   * States values in order, so that a later one replaces an earlier one.
   *
   * @throws IllegalArgumentException if the scenario lacks a setting
   */
  public SettingEdits state(List<SettingValue> values) {
    Map<SettingName, String> last = new LinkedHashMap<>();
    for (SettingValue each : values) {
      if (!has(each.name())) {
        throw new IllegalArgumentException(whyUnknown(each.name()));
      }
      known.stream()
          .filter(resolve(each.name())::includes)
          .forEach(name -> last.put(name, each.value()));
    }
    // A stated wait replaces the one that comes with a timeout.
    last.entrySet().stream()
        .sorted(Comparator.comparing(each -> each.getKey().aspect()))
        .forEach(each -> write(new SettingValue(each.getKey(), each.getValue())));
    return this;
  }

  private String whyUnknown(SettingName name) {
    List<String> alike =
        known.stream()
            .filter(each -> each.aspect() == name.aspect())
            .sorted(
                Comparator.comparing(each -> !each.component().equals(resolve(name.component()))))
            .map(SettingName::text)
            .toList();
    return "%s has no setting %s; %s"
        .formatted(
            services.scenario.name(),
            name.text(),
            alike.isEmpty() ? "remove it" : "it has " + Listing.of(alike, 6));
  }

  private void write(SettingValue value) {
    SettingName name = value.name();
    YamlCopy entry = entryOf(name);
    entry.putAt(name.aspect().path(), name.aspect().written(value.value()));
    drafted = drafted.without(name);
    switch (name.aspect()) {
      case TIMEOUT -> writeWaitFor(value);
      case WAIT ->
          services
              .inEntry(name, List.of("pool"))
              .filter(YamlValue::isScalar)
              .ifPresent(size -> entry.map("pool").put("size", size));
      case TTL -> writeKeysFor(value, entry);
      default -> {}
    }
  }

  /**
   * Whether a call times out also decides its wait for a connection, unless the file or a runtime
   * limits that wait.
   */
  private void writeWaitFor(SettingValue timeout) {
    SettingName wait =
        new SettingName(timeout.name().component(), timeout.name().callee(), Aspect.WAIT);
    if (!known.contains(wait) || services.isWritten(wait)) {
      return;
    }
    boolean follows =
        timeout.is(Aspect.NONE)
            ? services.serverOf(wait).runtime().isEmpty()
            : services.valueOf(wait).is(Aspect.NONE);
    if (follows) {
      write(new SettingValue(wait, timeout.value()));
    }
  }

  /**
   * With the default working set, the traffic could not refill what expires, and the cache would
   * stay cold.
   */
  private void writeKeysFor(SettingValue ttl, YamlCopy entry) {
    List<String> keys = List.of("cache", "keys");
    if (ttl.is(Aspect.NONE) || services.inEntry(ttl.name(), keys).isPresent()) {
      return;
    }
    double refilled =
        services.requestsPerSecond()
            * Quantities.duration(ttl.value()).toSeconds()
            / REQUESTS_PER_ENTRY;
    if (refilled < ((Kind.Cache) services.kindOf(ttl.name().component())).keys()) {
      entry.putAt(keys, Math.max(1, Math.round(refilled)));
    }
  }

  /** An edge that the file only implies gets an entry. */
  private YamlCopy entryOf(SettingName name) {
    YamlCopy section = document.map("services");
    if (name.callee().isEmpty()) {
      return section.list("graph").stream()
          .filter(each -> each.text("name").equals(name.component()))
          .findFirst()
          .orElseThrow();
    }
    for (YamlCopy edge : section.list("edges")) {
      if (edge.text("from").equals(name.component()) && edge.text("to").equals(name.callee())) {
        return edge;
      }
    }
    YamlCopy added = YamlCopy.of(null).put("from", name.component()).put("to", name.callee());
    section.list("edges").add(added);
    return added;
  }

  /**
   * The edited text with the comments and layout of the original; empty if those cannot be kept.
   */
  public Optional<String> textInPlace() {
    return YamlPatch.apply(services.root, data());
  }

  /** The edited text, which loses its comments if an edit touches a value that aliases share. */
  public String text() {
    return textInPlace()
        .orElseGet(
            () ->
                data().entrySet().stream()
                    .map(each -> each.getKey() + ": " + YamlText.flow(each.getValue()) + "\n")
                    .collect(Collectors.joining()));
  }

  private Map<String, Object> data() {
    if (!drafted.equals(original)) {
      document.map("draft").put("assumed", drafted.texts());
    }
    return document.data();
  }
}
