package dev.skew.system.kubernetes.api;

import dev.skew.kernel.SimTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Where a pod may run.
 *
 * @param nodeTerms a node must match one of them, if there are any
 * @param tolerations including those that the API server adds
 */
public record Constraints(
    Selector nodeSelector,
    List<Selector> nodeTerms,
    List<Toleration> tolerations,
    List<AntiAffinity> antiAffinities,
    List<Spread> spreads) {
  private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
  private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";
  private static final long DEFAULT_TOLERATION_NANOS = 5 * SimTime.MINUTE;

  /**
   * The taints that a pod accepts.
   *
   * @param key empty for all
   * @param value empty for any
   * @param effect empty for all
   * @param nanos how long a running pod tolerates {@code NoExecute}; empty for ever
   */
  public record Toleration(String key, Optional<String> value, String effect, OptionalLong nanos) {
    static Toleration read(Fields each) {
      boolean isEqual = each.at("operator").choice("Equal", "Exists").equals("Equal");
      return new Toleration(
          isEqual ? each.at("key").required().text() : each.at("key").text(),
          isEqual ? Optional.of(each.at("value").text()) : Optional.empty(),
          each.at("effect")
              .choice("", Taint.NO_SCHEDULE, Taint.PREFER_NO_SCHEDULE, Taint.NO_EXECUTE),
          each.at("tolerationSeconds").optionalNanos());
    }

    public boolean tolerates(Taint taint) {
      return (key.isEmpty() || key.equals(taint.key()))
          && (effect.isEmpty() || effect.equals(taint.effect()))
          && value.map(taint.value()::equals).orElse(true);
    }
  }

  /**
   * Keeps a pod away from others of its namespace.
   *
   * @param weight the weight, from 1 to 100 for a preference; 0 for a requirement
   */
  public record AntiAffinity(Selector pods, String topologyKey, int weight) {
    static AntiAffinity read(Fields term, int weight) {
      return new AntiAffinity(
          Selector.read(term.at("labelSelector").required()),
          term.at("topologyKey").required().text(),
          weight);
    }
  }

  /** A topology spread constraint. */
  public record Spread(Selector pods, String topologyKey, int maxSkew, boolean isRequired) {
    static Spread read(Fields each) {
      return new Spread(
          Selector.read(each.at("labelSelector").required()),
          each.at("topologyKey").required().text(),
          each.at("maxSkew").count(1, Scalable.MAX_REPLICAS),
          each.at("whenUnsatisfiable")
              .choice("DoNotSchedule", "ScheduleAnyway")
              .equals("DoNotSchedule"));
    }
  }

  static Constraints read(Fields pod) {
    List<Toleration> tolerations = new ArrayList<>(pod.at("tolerations").list(Toleration::read));
    for (String key : List.of(Taint.NOT_READY, Taint.UNREACHABLE)) {
      if (tolerations.stream()
          .noneMatch(each -> each.tolerates(new Taint(key, "", Taint.NO_EXECUTE)))) {
        tolerations.add(
            new Toleration(
                key,
                Optional.empty(),
                Taint.NO_EXECUTE,
                OptionalLong.of(DEFAULT_TOLERATION_NANOS)));
      }
    }
    Fields apart = pod.at("affinity", "podAntiAffinity");
    List<AntiAffinity> terms =
        new ArrayList<>(apart.at(REQUIRED).list(each -> AntiAffinity.read(each, 0)));
    for (Fields each : apart.at(PREFERRED).items()) {
      terms.add(AntiAffinity.read(each.at("podAffinityTerm"), each.at("weight").count(1, 100)));
    }
    return new Constraints(
        Selector.of(pod.at("nodeSelector").texts()),
        pod.at("affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms").list(Selector::read),
        List.copyOf(tolerations),
        List.copyOf(terms),
        pod.at("topologySpreadConstraints").list(Spread::read));
  }

  public boolean selects(Node node) {
    return nodeSelector.matches(node.labels())
        && (nodeTerms.isEmpty()
            || nodeTerms.stream().anyMatch(term -> term.matches(node.labels())));
  }

  public boolean tolerates(Taint taint) {
    return tolerations.stream().anyMatch(each -> each.tolerates(taint));
  }
}
