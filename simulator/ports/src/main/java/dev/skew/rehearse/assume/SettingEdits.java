package dev.skew.rehearse.assume;

import dev.skew.kernel.text.YamlCopy;
import dev.skew.kernel.text.YamlPatch;
import dev.skew.kernel.text.YamlText;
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
  private final StatableSettings known;
  private final YamlCopy document;
  private final DraftedValues original;
  private DraftedValues drafted;

  /** Takes a valid text with the services and workloads of the scenario. */
  public SettingEdits(String text, Scenario scenario) {
    this.services = new ServiceEntries(text, scenario);
    this.known = new StatableSettings(services);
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
    return !known.meantBy(resolve(name)).isEmpty();
  }

  /** A setting under the names of the scenario, given those or the user's own. */
  public SettingName resolve(SettingName name) {
    if (name.aspect() == Aspect.PATIENCE) {
      return name;
    }
    return new SettingName(
        resolve(name.component()),
        name.callee().isEmpty() ? "" : resolve(name.callee()),
        name.aspect());
  }

  private String resolve(String component) {
    return known.isComponent(component)
        ? component
        : ComponentNames.of(services.scenario).resolve(component);
  }

  /**
   * States values in order, so that a later one replaces an earlier one.
   *
   * @throws IllegalArgumentException if the scenario lacks a setting
   */
  public SettingEdits state(List<SettingValue> values) {
    List<SettingValue> refused = stateFitting(values);
    if (!refused.isEmpty()) {
      SettingName name = refused.get(0).name();
      throw new IllegalArgumentException(
          "%s has no setting %s; %s"
              .formatted(
                  services.scenario.name(),
                  name.text(),
                  whyNot(name).orElseGet(() -> known.alike(resolve(name)))));
    }
    return this;
  }

  /** States values in order, and returns those whose settings the scenario lacks. */
  public List<SettingValue> stateFitting(List<SettingValue> values) {
    // The pools decide which calls have a wait.
    Map<SettingName, String> pools =
        lastOf(values.stream().filter(each -> each.name().aspect() == Aspect.POOL).toList());
    pools.forEach((name, size) -> writePool(new SettingValue(name, size)));
    // A stated wait replaces the one that comes with a timeout.
    lastOf(values).entrySet().stream()
        .filter(each -> !pools.containsKey(each.getKey()))
        .sorted(Comparator.comparing(each -> each.getKey().aspect()))
        .forEach(each -> write(new SettingValue(each.getKey(), each.getValue())));
    return values.stream()
        .filter(each -> !has(each.name()))
        .filter(each -> !known.holdsAnyway(new SettingValue(resolve(each.name()), each.value())))
        .toList();
  }

  private Map<SettingName, String> lastOf(List<SettingValue> values) {
    Map<SettingName, String> last = new LinkedHashMap<>();
    for (SettingValue each : values) {
      known.meantBy(resolve(each.name())).forEach(name -> last.put(name, each.value()));
    }
    return last;
  }

  /**
   * Why the scenario lacks a setting, and which ones apply instead. Empty if it lacks the
   * components of that setting.
   */
  public Optional<String> whyNot(SettingName name) {
    return known.whyNot(resolve(name));
  }

  private void writePool(SettingValue size) {
    known.setPool(size.name(), !size.is(Aspect.NONE));
    if (size.is(Aspect.NONE)) {
      entryOf(size.name()).put("pool", Aspect.NONE);
    } else {
      write(size);
    }
  }

  private void write(SettingValue value) {
    SettingName name = value.name();
    Object written = name.aspect().written(value.value());
    if (name.aspect() == Aspect.PATIENCE) {
      document.list("workloads").forEach(each -> each.putAt(name.aspect().path(), written));
      return;
    }
    YamlCopy entry = entryOf(name);
    entry.putAt(name.aspect().path(), written);
    drafted = drafted.without(name);
    switch (name.aspect()) {
      case TIMEOUT -> writeWaitFor(value);
      case WAIT ->
          services
              .inEntry(name, List.of("pool"))
              .filter(size -> size.isScalar() && entry.map("pool").text("size").isEmpty())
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
    if (known.meantBy(wait).isEmpty() || services.isWritten(wait)) {
      return;
    }
    boolean follows =
        timeout.is(Aspect.NONE)
            ? services.serverOf(wait).runtime().isEmpty()
            : services.poolOf(wait).isPresent() && services.valueOf(wait).is(Aspect.NONE);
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
