package dev.skew.rehearse.assume;

import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.scenario.DraftFacts;
import dev.skew.world.fault.Quantities;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The values that a draft wrote without evidence, as {@code draft.assumed} lists them. A value that
 * the user has changed since no longer matches its entry, and so counts as stated.
 *
 * @param texts the texts, such as {@code api:redis.timeout=3s}, or {@code timeout=3s} for {@code
 *     defaultEdge}
 */
record DraftedValues(List<String> texts) {
  private static final List<Aspect> OF_DEFAULT_EDGE = List.of(Aspect.TIMEOUT, Aspect.RETRIES);
  private static final List<Aspect> OF_ENTRIES =
      List.of(Aspect.TIMEOUT, Aspect.OPTIONAL, Aspect.DELIVERIES);

  /** Version 1.0.0 gave users this many times the timeout of a call, which was at least 3 s. */
  private static final int RELEASED_FACTOR = 3;

  static DraftedValues of(ServiceEntries services) {
    return services.root.at("draft") == null
        ? ofReleasedDraft(services)
        : new DraftedValues(DraftFacts.of(services.scenario).assumed());
  }

  /** The drafted values of a draft that nobody has edited yet. */
  static DraftedValues ofNewDraft(ServiceEntries services) {
    Stream<String> defaults =
        OF_DEFAULT_EDGE.stream()
            .flatMap(
                aspect ->
                    services
                        .defaultOf(aspect)
                        .map(value -> textOf(aspect, value.textAt()))
                        .stream());
    Stream<String> own =
        services.names().stream()
            .filter(name -> OF_ENTRIES.contains(name.aspect()) && services.isWritten(name))
            .map(name -> services.valueOf(name).text());
    return new DraftedValues(Stream.concat(defaults, own).toList());
  }

  /**
   * Version 1.0.0 kept no such list. Its drafts are recognized by their workload, whose timeout
   * also tells which timeout it invented for the calls.
   */
  private static DraftedValues ofReleasedDraft(ServiceEntries services) {
    Optional<String> invented =
        services.root.itemsAt("workloads").stream()
            .findFirst()
            .flatMap(DraftedValues::releasedTimeout);
    boolean hasDraftedDefaults =
        services.defaultOf(Aspect.RETRIES).filter(each -> each.textAt().equals("0")).isPresent()
            && services
                .defaultOf(Aspect.TIMEOUT)
                .map(YamlValue::textAt)
                .or(() -> invented)
                .equals(invented);
    if (invented.isEmpty() || !hasDraftedDefaults) {
      return new DraftedValues(List.of());
    }
    Stream<String> defaults =
        Stream.of(textOf(Aspect.TIMEOUT, invented.get()), textOf(Aspect.RETRIES, "0"));
    // With runtimes, it wrote the timeout on each edge that had none from a runtime.
    Stream<String> own =
        services.names().stream()
            .filter(name -> name.aspect() == Aspect.TIMEOUT && services.isWritten(name))
            .filter(name -> services.defaultOf(Aspect.TIMEOUT).isEmpty())
            .map(name -> new SettingValue(name, invented.get()).text());
    return new DraftedValues(Stream.concat(defaults, own).toList());
  }

  private static Optional<String> releasedTimeout(YamlValue workload) {
    String patience = workload.textAt("requests", "timeout");
    boolean isDrafted =
        workload.textAt("name").equals("users")
            && workload.textAt("start").equals("5s")
            && workload.textAt("mix", "read").equals("4")
            && patience.matches("\\d{1,4}s");
    long seconds = isDrafted ? Quantities.duration(patience).toSeconds() : 0;
    return seconds > 0 && seconds % RELEASED_FACTOR == 0
        ? Optional.of(seconds / RELEASED_FACTOR + "s")
        : Optional.empty();
  }

  private static String textOf(Aspect aspect, String value) {
    return aspect.label() + "=" + value;
  }

  /** Whether the scenario is a draft that the user has not confirmed as a whole. */
  boolean isDraft() {
    return !texts.isEmpty();
  }

  boolean has(SettingValue value) {
    return texts.contains(value.text());
  }

  boolean hasDefault(Aspect aspect, YamlValue value) {
    return texts.contains(textOf(aspect, value.textAt()));
  }

  DraftedValues without(SettingName name) {
    return new DraftedValues(
        texts.stream().filter(each -> !each.startsWith(name.text() + "=")).toList());
  }
}
