package dev.skew.map.report;

import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.Harm;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.runs.document.Text;
import java.util.ArrayList;
import java.util.List;

/** Says in one sentence what breaks, what users see and who is paged. */
public record FailureText(CoverageMap map) {

  /** The sentence, and then the name that {@code --faults} and {@code --fault} take. */
  public Text withName(Failure failure) {
    return withName(sentence(failure), failure);
  }

  /** Says what is wrong with the pages of a failure. */
  public Text badPages(Failure failure) {
    List<String> defects = new ArrayList<>();
    if (map.pagesNeedlessly(failure)) {
      defects.add("no harm to users, but " + MapText.response(failure));
    }
    if (failure.sendsManyPages()) {
      defects.add(MapText.burst(failure));
    }
    failure.quiet().stream()
        .limit(1)
        .forEach(each -> defects.add(MapText.resolution(failure, each)));
    return withName(failure.fault().headline() + ": " + String.join("; ", defects) + ".", failure);
  }

  private static Text withName(String sentence, Failure failure) {
    return Text.of(sentence + " [")
        .then(Text.link(failure.name(), ComponentSections.id(failure)))
        .then("]");
  }

  /**
   * For example, {@code All instances of orders are down: every request fails, and nobody is
   * paged.}
   */
  public String sentence(Failure failure) {
    String mark = map.result(failure.name()).map(MapText::mark).orElse("");
    return "%s%s: %s%s."
        .formatted(failure.fault().headline(), qualifiers(failure), effect(failure), mark);
  }

  private String qualifiers(Failure failure) {
    List<String> alike =
        failure.alike().stream().map(ApplicableFault::component).distinct().toList();
    return (alike.isEmpty() ? "" : " (likewise " + MapText.listing(alike) + ")")
        + (map.components().isGuessed(failure.fault().component()) ? " (its use is a guess)" : "");
  }

  private String effect(Failure failure) {
    if (failure.isConditional()) {
      return about(failure, failure.harmAtStake())
          + harm(failure.harmAtStake(), "may fail", "may be slow")
          + " without a page";
    }
    String damage =
        failure.hurts()
            ? about(failure, failure.harm()) + harm(failure.harm())
            : failure.risk().orElse("no lasting harm to requests");
    return damage + ", and " + response(failure) + ConditionText.remark(failure);
  }

  private String response(Failure failure) {
    if (!failure.alerts().isEmpty()) {
      return MapText.responseAsAssumed(failure);
    }
    return map.untested().isEmpty() ? "nobody is paged" : "no tested alert pages";
  }

  private static String about(Failure failure, Harm harm) {
    return MapText.isExtrapolated(failure) && !isTotal(harm) ? "about " : "";
  }

  private static String harm(Harm harm) {
    return isTotal(harm) ? harm(harm, "fails", "is slow") : harm(harm, "fail", "are slow");
  }

  private static String harm(Harm harm, String failing, String slow) {
    String requests =
        isTotal(harm) ? "every request" : MapText.percent(harm.share()) + " of requests";
    return requests + " " + (harm.isMostlySlow() ? slow : failing);
  }

  private static boolean isTotal(Harm harm) {
    return Math.round(100 * harm.share()) >= 100;
  }
}
