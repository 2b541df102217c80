package dev.skew.runs.report;

import dev.skew.kernel.text.Listing;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.pager.Notification;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import dev.skew.runs.result.DisplayText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The pages of a run, with one row for each alert that paged.
 *
 * @param routed empty if no alert fired
 * @param isEvaluated false if the run was too large for that
 */
record PageStory(Optional<RoutedAlerts> routed, boolean isEvaluated) {
  static final String HEADING = "Who was paged";

  private static final int MAX_NAMES = 3;

  /** The pages of one alert, at any severity. */
  private record Paged(String alert, long firstNanos, String summary, int times) {

    Paged plus(Paged later) {
      return new Paged(alert, firstNanos, summary, times + later.times);
    }
  }

  static PageStory of(OverviewSections events) {
    RunOverview overview = events.overview();
    return new PageStory(
        overview.routedAlerts(events.routing(), events.report().virtualNanos()),
        overview.evaluatesAlerts());
  }

  Section section(RunStory.Room room) {
    if (routed.isEmpty()) {
      return Section.of(
          HEADING,
          Paragraph.of(
              isEvaluated
                  ? "Nobody: no alert fired."
                  : "Not evaluated for a run of this size. Add --alerts to find out."));
    }
    RoutedAlerts alerts = routed.get();
    List<Paged> paged = paged(alerts);
    List<Block> blocks = new ArrayList<>();
    blocks.add(
        StoryRow.table(paged.stream().map(each -> row(each, alerts)).toList(), room.pages()));
    blocks.add(withoutPage(alerts, paged));
    if (paged.isEmpty() && room.explains()) {
      blocks.addAll(Paragraph.all(alerts.whyUndelivered().stream().limit(MAX_NAMES)));
    }
    return Section.of(HEADING, blocks);
  }

  private static List<Paged> paged(RoutedAlerts routed) {
    Map<String, Paged> byAlert = new LinkedHashMap<>();
    for (Notification page : routed.pages()) {
      long atNanos = routed.dates().nanosAt(page.atMillis());
      Map<String, Firing> firstInstances = new LinkedHashMap<>();
      page.paging().forEach(each -> firstInstances.putIfAbsent(each.alertName(), each));
      firstInstances.forEach(
          (name, firing) -> {
            String summary = page.annotationsOf(firing).getOrDefault("summary", "");
            byAlert.merge(name, new Paged(name, atNanos, summary, 1), Paged::plus);
          });
    }
    List<Paged> all = new ArrayList<>(byAlert.values());
    for (FiredAlert missed : routed.missedHeartbeats()) {
      Detection first = missed.first();
      String summary = "an outside service missed this heartbeat";
      all.add(new Paged(first.alert(), first.firedNanos(), summary, missed.firings().size()));
    }
    all.sort(Comparator.comparingLong(Paged::firstNanos));
    return all;
  }

  private static StoryRow row(Paged paged, RoutedAlerts routed) {
    boolean isSpurious =
        routed.alerts().stream()
            .map(FiredAlert::first)
            .anyMatch(each -> each.alert().equals(paged.alert) && each.isSpurious());
    String summary =
        isSpurious ? "only because its series are not simulated" : StoryRow.excerpt(paged.summary);
    Text text =
        Text.of(paged.alert + (paged.times > 1 ? ", " + paged.times + " times" : ""))
            .then(Text.of(Tone.FAINT, summary.isEmpty() ? "" : ": " + summary));
    return new StoryRow(DisplayText.shortClock(paged.firstNanos), text);
  }

  private static Paragraph withoutPage(RoutedAlerts routed, List<Paged> paged) {
    List<String> names =
        routed.alerts().stream()
            .map(each -> each.first().alert())
            .filter(name -> paged.stream().noneMatch(each -> each.alert.equals(name)))
            .distinct()
            .toList();
    if (paged.isEmpty()) {
      return Paragraph.of("Nobody. Alerts without a page: " + Listing.of(names, MAX_NAMES) + ".");
    }
    return Paragraph.onlyIf(
        !names.isEmpty(), Sentences.count(names.size(), "other alert") + " fired without a page.");
  }
}
