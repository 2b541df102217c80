package dev.skew.rehearse.drill;

import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.scenario.DrillPart.Stakeholder;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The scripted messages of a drill at one moment. They are derived from the run, and never enter
 * it.
 */
public final class Stakeholders {

  /** Who asks for an update, unless a drill has its own request. */
  public static final String SUPPORT = "Support";

  /** It is the same for every incident, and is left out if users have been told since the page. */
  private static final Stakeholder DEFAULT_REQUEST =
      new Stakeholder(
          SUPPORT,
          "Are customers affected, and what can we tell them? Please post a status update.",
          Duration.ofMinutes(2),
          Stakeholder.Kind.UPDATE_REQUEST,
          "");

  private final List<Stakeholder> script;
  private final Optional<Long> pageNanos;
  private final List<Long> toldNanos;
  private final long nowNanos;

  /** A message that is not yet due, which only a trainer may see. */
  public record Upcoming(String from, String text, String when) {}

  /**
   * @param pageNanos empty until the responders are called
   */
  Stakeholders(
      List<Stakeholder> script, Optional<Long> pageNanos, List<Remark> remarks, long nowNanos) {
    this.script = script;
    this.pageNanos = pageNanos;
    this.toldNanos = Remark.toldNanos(remarks);
    this.nowNanos = nowNanos;
  }

  /** The messages for the cause of a seed, in time order. */
  static List<Stakeholder> script(Scenario scenario, long seed) {
    String cause = scenario.cause(seed).orElse("");
    List<Stakeholder> all =
        new ArrayList<>(scenario.drill().map(DrillPart::stakeholders).orElse(List.of()));
    all.removeIf(each -> !each.cause().isEmpty() && !each.cause().equals(cause));
    if (ModelFeature.STRUCTURED_UPDATES.isIn(scenario.model())
        && all.stream().noneMatch(each -> each.kind() == Stakeholder.Kind.UPDATE_REQUEST)) {
      all.add(DEFAULT_REQUEST);
    }
    return all.stream().sorted(Comparator.comparing(Stakeholder::after)).toList();
  }

  /** Empty until the responders are called. */
  Optional<Long> pageNanos() {
    return pageNanos;
  }

  /** The messages so far. A later moment only adds to the end of the list. */
  public List<StakeholderMessage> sent() {
    List<StakeholderMessage> sent = new ArrayList<>();
    for (int i = 0; i < script.size(); i++) {
      Stakeholder each = script.get(i);
      if (isSent(each)) {
        sent.add(
            new StakeholderMessage(
                "stakeholder-" + (i + 1),
                dueNanos(each),
                Remark.oneLine(each.from()),
                Remark.oneLine(each.text())));
      }
    }
    return sent;
  }

  public List<Upcoming> upcoming() {
    return script.stream()
        .filter(each -> dueNanos(each) > nowNanos && !isForestalled(each))
        .map(
            each ->
                new Upcoming(Remark.oneLine(each.from()), Remark.oneLine(each.text()), when(each)))
        .toList();
  }

  private String when(Stakeholder message) {
    String time =
        pageNanos.isPresent()
            ? "at " + Units.stopwatch(dueNanos(message))
            : Quantities.duration(message.after()) + " after the page";
    if (message.equals(DEFAULT_REQUEST)) {
      return time + ", unless users have been told";
    }
    return message.kind() == Stakeholder.Kind.WRONG_LEAD ? time + " (a wrong lead)" : time;
  }

  /** A sentence on each request and each wrong lead, for the debrief of a drill that has ended. */
  List<String> notes() {
    return script.stream().filter(this::isSent).flatMap(each -> noteOn(each).stream()).toList();
  }

  private Optional<String> noteOn(Stakeholder message) {
    String from = Remark.oneLine(message.from());
    String at = Units.stopwatch(dueNanos(message));
    return switch (message.kind()) {
      case NOTE -> Optional.empty();
      case WRONG_LEAD ->
          Optional.of(
              "%s offered a wrong lead at %s: \"%s\""
                  .formatted(from, at, Remark.oneLine(message.text())));
      case UPDATE_REQUEST ->
          Optional.of(
              "%s asked for an update at %s, and %s."
                  .formatted(from, at, answerTo(dueNanos(message))));
    };
  }

  private String answerTo(long askedNanos) {
    return toldNanos.stream()
        .filter(at -> at >= askedNanos)
        .findFirst()
        .map(at -> "got one %s later".formatted(Communication.duration(at - askedNanos)))
        .orElse(
            "had no complete one when the drill ended %s later"
                .formatted(Communication.duration(nowNanos - askedNanos)));
  }

  private boolean isSent(Stakeholder message) {
    return dueNanos(message) <= nowNanos && !isForestalled(message);
  }

  private boolean isForestalled(Stakeholder message) {
    return message.equals(DEFAULT_REQUEST)
        && pageNanos.isPresent()
        && toldNanos.stream().anyMatch(at -> at >= pageNanos.get() && at < dueNanos(message));
  }

  private long dueNanos(Stakeholder message) {
    return pageNanos.map(at -> at + message.after().toNanos()).orElse(Long.MAX_VALUE);
  }
}
