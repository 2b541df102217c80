package dev.skew.rehearse.adopt;

import com.google.re2j.Pattern;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.world.application.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides which values of an exporter's label, such as a pool or a route, take a selected name. */
record OwnExporterLabels(OwnSystem system, OwnTargetLabels targetLabels, MissingNames missing) {

  /** The attributes of signals whose values a system states. Others derive from its services. */
  private static final Set<String> STATED = Set.of("route", "path", "host", "queue", "name");

  /**
   * A pattern for the values to rename. Empty if none need to change, or if none may, which is
   * reported.
   *
   * @param listed what is known about the label; empty if it comes from a binding
   */
  Optional<Pattern> valuesToRename(
      Selection use,
      List<Source> sources,
      String label,
      WantedValue wanted,
      Optional<Subjects> listed) {
    if (listed.isPresent() && listed.get().origin() == Subjects.Origin.DEFAULT) {
      return defaultToRename(use, label, wanted, listed.get());
    }
    String originalLabel = label.replaceFirst("^exported_", "");
    List<String> values = system.valuesOf(use, sources, label);
    if (values.isEmpty()) {
      values = system.valuesOf(use, sources, originalLabel);
    }
    if (values.stream().anyMatch(wanted::accepts) || wanted.constant().isEmpty()) {
      return Optional.empty();
    }

    String name = wanted.constant().orElseThrow();
    if (CheckRequests.isCheck(name) && values.stream().noneMatch(CheckRequests::isCheck)) {
      missing.reportPart("route " + name);
      return Optional.empty();
    }
    boolean hasSuffix = listed.isPresent() && listed.get().hasSuffix();
    boolean isStated =
        listed.isPresent()
            ? system.states(listed.get().origin())
            : statesAttributes(attributes(use, originalLabel), sources, values);
    if (isStated) {
      if (hasSuffix) {
        missing.reportGeneratedName(wanted, values);
      } else {
        missing.reportValue(wanted, values);
      }
      return Optional.empty();
    }
    List<String> candidates =
        hasSuffix ? system.stemsOf(values) : NamingDraft.ofSameKind(wanted, values);
    return containedIn(name, candidates)
        .or(() -> onlyCandidate(name, candidates))
        .map(value -> Pattern.compile(Pattern.quote(value) + (hasSuffix ? "(-.*)" : "")));
  }

  /** A default of Skew, such as a mount point, can take any name that is not ruled out. */
  private Optional<Pattern> defaultToRename(
      Selection use, String label, WantedValue wanted, Subjects listed) {
    DiscoveredTarget target = system.known().of(use.metric()).get(0).target().discovered();
    boolean isRuledOut =
        LabelKinds.isNamespace(label) && !targetLabels.mayAdoptNamespace(target, label, wanted);
    return isRuledOut ? Optional.empty() : Optional.of(Pattern.compile(listed.subject()));
  }

  /** Whether the values of a bound label come from the system, and not from a default of Skew. */
  private boolean statesAttributes(
      List<String> attributes, List<Source> sources, List<String> values) {
    if (!STATED.containsAll(attributes) || values.equals(List.of("/"))) {
      return false;
    }
    boolean omitsHost =
        attributes.contains("host") && values.stream().anyMatch(system.services()::contains);
    boolean omitsQueues =
        attributes.contains("queue") && values.stream().allMatch(LabelKinds::isInfrastructure);
    boolean omitsRoutes =
        attributes.contains("route")
            && system.applicationsAmong(sources).stream()
                .anyMatch(source -> system.application().endpointsOf(source.service()).isEmpty());
    return !omitsHost && !omitsQueues && !omitsRoutes;
  }

  private List<String> attributes(Selection use, String label) {
    return system
        .known()
        .binding(use.metric())
        .map(each -> each.labels().get(label))
        .map(rule -> List.copyOf(rule.variables()))
        .orElse(List.of());
  }

  /**
   * The longest candidate that a name refers to, such as {@code orders} for {@code orders-backend}.
   */
  private Optional<String> containedIn(String name, List<String> candidates) {
    return candidates.stream()
        .filter(
            candidate ->
                OwnSystem.containsWords(name, candidate) || namesConsumerOf(name, candidate))
        .max(Comparator.comparing(String::length));
  }

  /** Whether a name, such as that of a consumer group, contains that of a queue's consumer. */
  private boolean namesConsumerOf(String name, String queue) {
    return system.services().contains(queue)
        && system.application().kindOf(queue) instanceof Kind.MessageQueue settings
        && OwnSystem.containsWords(name, settings.consumer());
  }

  /** The candidate that a name must mean, because there is nothing else that it could. */
  private Optional<String> onlyCandidate(String name, List<String> candidates) {
    if (system.services().contains(name)) {
      return Optional.empty();
    }
    List<String> applications = candidates.stream().filter(system::isApplication).toList();
    if (applications.isEmpty()) {
      return candidates.size() == 1 ? Optional.of(candidates.get(0)) : Optional.empty();
    }
    boolean meansApplication =
        system.applications().size() == 1 && !OwnSystem.isInfrastructure(name);
    return meansApplication ? Optional.of(applications.get(0)) : Optional.empty();
  }
}
