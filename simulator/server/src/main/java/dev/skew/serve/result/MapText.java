package dev.skew.serve.result;

import dev.skew.kernel.text.Listing;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.tune.coverage.CoverageMap;
import dev.skew.rehearse.tune.coverage.Failure;
import dev.skew.rehearse.tune.coverage.Harm;
import dev.skew.rehearse.tune.coverage.MapChange;
import dev.skew.rehearse.tune.coverage.SymptomRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The wording of a coverage map, which all formats share. */
public final class MapText {
  private MapText() {}

  /** The sentences that open a report. */
  static List<String> summary(CoverageMap map) {
    List<String> lines = new ArrayList<>();
    int hurting = map.where(Failure::hurts).size();
    int gaps = map.gaps().size();
    String all =
        Sentences.count(hurting, "failure")
            + (hurting == 1 ? " that hurts users" : " that hurt users");
    if (map.healthy().total() == 0) {
      lines.add("The system has no workloads, so no harm to users can be measured.");
    } else if (hurting == 0) {
      lines.add("No failure that ran hurt users.");
    } else if (gaps == 0) {
      lines.add(
          hurting == 1 ? "The only failure that hurts users pages." : "All " + all + " page.");
    } else {
      boolean isSure = map.gaps().stream().allMatch(each -> each.pagedRuns() == 0);
      lines.add(
          "%,d of %s %s%s."
              .formatted(
                  gaps,
                  all,
                  isSure
                      ? (gaps == 1 ? "pages" : "page") + " nobody"
                      : (gaps == 1 ? "does" : "do") + " not always page",
                  map.untested().isEmpty() ? "" : ", by the alerts that could be tested"));
    }
    if (gaps > 0 && !map.untested().isEmpty()) {
      lines.add(
          "Alerts that were not tested may page for them: %s.".formatted(listing(map.untested())));
    }
    if (!map.aborted().isEmpty()) {
      lines.add("No result, because a run ended early: %s.".formatted(listing(map.aborted())));
    }
    if (map.presumesPages()) {
      lines.add(
          "No alert has the severity critical or page, so all but warnings count as pages; use --routing for your own routes.");
    }
    if (map.healthy().badShare() >= 0.05) {
      lines.add(
          "Even without a fault, %s of the requests fail or take over 1 s; harm counts the others."
              .formatted(percent(map.healthy().badShare())));
    }
    return lines;
  }

  static String changes(List<MapChange> changes) {
    long opened = changes.stream().filter(each -> each.kind().opensGap()).count();
    return changes.isEmpty()
        ? "Compared with the baseline, no failure has another result."
        : "Compared with the baseline, %s another result, with %s."
            .formatted(
                Sentences.count(changes.size(), "failure")
                    + (changes.size() == 1 ? " has" : " have"),
                opened == 0 ? "no new gap" : Sentences.count(opened, "new gap"));
  }

  /** For example, {@code 20 % fail} or {@code 100 % slow for 40s}. */
  public static String harm(Harm harm) {
    return harm.level() == Harm.Level.NONE
        ? "none"
        : percent(harm.share())
            + (harm.isMostlySlow() ? " slow" : " fail")
            + (harm.level() == Harm.Level.BRIEF ? " briefly" : "");
  }

  private static String percent(double share) {
    return Math.round(100 * share) + " %";
  }

  static String description(Failure failure) {
    return failure.fault().fault().description()
        + (failure.alike().isEmpty() ? "" : " (and " + failure.alike().size() + " alike)");
  }

  /** What on-call learns first. */
  static String response(Failure failure) {
    Optional<Failure.Alert> first =
        failure.alerts().stream()
            .min(
                Comparator.comparing(
                    each -> each.isPaging() ? Failure.Response.PAGES : each.level()));
    return switch (failure.response()) {
      case PAGES -> alert(first.orElseThrow(), "pages");
      case SOMETIMES ->
          alert(first.orElseThrow(), "pages")
              + " in %d of %d runs".formatted(failure.pagedRuns(), failure.runs());
      case WARNS -> alert(first.orElseThrow(), "only warns");
      case SILENT ->
          first
              .map(each -> each.rule() + " fires, but notifies nobody")
              .orElse("nothing in " + time(failure.millis()));
    };
  }

  private static String alert(Failure.Alert alert, String verb) {
    return "%s %s after %s%s"
        .formatted(alert.rule(), verb, time(alert.millis()), alert.isAssumed() ? " (assumed)" : "");
  }

  static boolean namesComponent(Failure failure) {
    return failure.pages().stream().anyMatch(Failure.Alert::namesComponent);
  }

  static String catcher(Failure failure) {
    return failure.catcher().map(each -> each.rule().name()).orElse("-");
  }

  /** A suggested rule on one line, with what it lacks. */
  static String rule(SymptomRule catcher) {
    Rule.Alerting rule = catcher.rule();
    return PromqlEngine.format(rule.expression()).replaceAll("\\s*\n\\s*", " ")
        + (rule.forMillis() == 0 ? "" : " for " + time(rule.forMillis()));
  }

  static String time(long millis) {
    return Durations.format(Math.round(millis / 1000.0) * 1000);
  }

  static String listing(List<String> names) {
    return Listing.of(names, names.size() <= 4 ? 4 : 3);
  }
}
