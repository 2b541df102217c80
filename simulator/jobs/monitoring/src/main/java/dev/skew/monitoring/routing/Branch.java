package dev.skew.monitoring.routing;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.Optional;

/**
 * The routes, receivers and inhibitions that a resource such as an AlertmanagerConfig adds to a
 * tree.
 *
 * @param content the content as it is written, below a root that stands for that of the tree
 * @param namespace the matcher that the operator adds, if it does
 */
public record Branch(
    Manifest resource, Router content, Conclusion isIncluded, Optional<Restriction> namespace) {
  public static final String NAMESPACE = "namespace";

  /** A matcher, and the setting by which the operator adds it. */
  public record Restriction(LabelMatcher matcher, Fact basis) {}

  /** If its namespace is not known, only the alerts without any namespace are known to miss it. */
  public Branch restrictedTo(Optional<String> name, Origin strategy) {
    LabelMatcher matcher =
        name.map(each -> LabelMatcher.equal(NAMESPACE, each))
            .orElseGet(() -> LabelMatcher.of(LabelMatcher.Kind.NOT_EQUAL, NAMESPACE, ""));
    Fact basis =
        strategy.says(
            "each "
                + resource.kind()
                + " gets only the alerts whose namespace label is its own namespace");
    Conclusion isKnown =
        name.isPresent()
            ? Conclusion.YES
            : Conclusion.unknown(
                Doubt.UNPLACED_FILE, resource.file().origin().says("has no known namespace"));
    return new Branch(
        resource, content, isIncluded.and(isKnown), Optional.of(new Restriction(matcher, basis)));
  }

  public Branch includedIf(Conclusion condition) {
    return new Branch(resource, content, isIncluded.and(condition), namespace);
  }

  /** The alerts that it would deliver rely on this part. */
  public Part part() {
    return partOf(resource);
  }

  static Part partOf(Manifest resource) {
    return new Part(Part.Kind.ROUTE, resource.file().origin(), resource.toString());
  }

  /** Whether the operator's matcher lets an alert in. */
  public Answer admits(PartialLabels alert) {
    return namespace.map(each -> alert.satisfy(each.matcher())).orElse(Answer.YES);
  }

  /** Whether the tree lacks this branch, which would deliver an alert. */
  public boolean isMissedBy(PartialLabels alert) {
    return !isIncluded.isPossible() && admits(alert).isPossible() && isMeantFor(alert.closed());
  }

  /** Whether its own routes can lead an alert to an integration. */
  public boolean isMeantFor(PartialLabels alert) {
    return !content.receiversOf(content.route(alert)).isEmpty();
  }
}
