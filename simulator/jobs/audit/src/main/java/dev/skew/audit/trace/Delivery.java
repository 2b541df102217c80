package dev.skew.audit.trace;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.routing.Router;
import java.util.List;
import java.util.Optional;

/**
 * Whether an alert that fires reaches a receiver with an integration.
 *
 * @param router the tree that routes it, if that is known
 * @param variants the variants, one for each label set with which the alert can enter that tree
 * @param droppedAt the step of alert relabeling that drops all of them
 */
public record Delivery(
    Conclusion conclusion,
    Reliance reliance,
    Optional<Router> router,
    List<Variant> variants,
    Optional<Origin> droppedAt) {

  /**
   * The alerts of a rule that have the same labels.
   *
   * @param matches the routes that can take them, if they have no label that the inputs never
   *     mention
   */
  public record Variant(PartialLabels labels, List<Router.Match> matches, Conclusion isDelivered) {}

  /** The receivers that the alert can reach and that have an integration. */
  public List<String> receivers() {
    return variants.stream()
        .flatMap(each -> router.orElseThrow().receiversOf(each.matches).stream())
        .distinct()
        .toList();
  }
}
