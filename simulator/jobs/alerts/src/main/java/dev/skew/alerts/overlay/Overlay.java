package dev.skew.alerts.overlay;

import dev.skew.kernel.text.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How all rules together respond to one kind of fault in one service. Counts are of its largest
 * size.
 */
public final class Overlay {

  static final int NO_PAGE = -1;

  private static final int HOURS_PER_DAY = 24;

  private final RecordedService service;
  private final Effect effect;
  private final List<Trial> trials;
  private final boolean isComplete;
  private final boolean isAssumed;

  /**
   * @param delaySeconds until the first alert fires; NaN if none does
   * @param smallest the index of the smallest size that pages, or {@link #NO_PAGE}
   */
  record Trial(long startMillis, AlertDelivery.Result result, double delaySeconds, int smallest) {}

  Overlay(
      RecordedService service,
      Effect effect,
      List<Trial> trials,
      boolean isComplete,
      boolean isAssumed) {
    this.service = service;
    this.effect = effect;
    this.trials = List.copyOf(trials);
    this.isComplete = isComplete;
    this.isAssumed = isAssumed;
  }

  /** Such as "failing requests in web". */
  public String name() {
    return effect.title() + " in " + service.name();
  }

  public int trials() {
    return trials.size();
  }

  public int fired() {
    return reached(AlertDelivery.Result.FIRED);
  }

  public int notified() {
    return reached(AlertDelivery.Result.NOTIFIED);
  }

  public int paged() {
    return reached(AlertDelivery.Result.PAGED);
  }

  private int reached(AlertDelivery.Result result) {
    return (int) trials.stream().filter(each -> each.result.compareTo(result) >= 0).count();
  }

  /** From the start of each fault that fired an alert until it did, shortest first. */
  public List<Double> delaySeconds() {
    return trials.stream().map(Trial::delaySeconds).filter(Double::isFinite).sorted().toList();
  }

  /** Whether the meaning of a metric is a guess. */
  public boolean isAssumed() {
    return isAssumed;
  }

  /** False if rules that were not tried may page too, so that the counts are lower bounds. */
  public boolean isComplete() {
    return isComplete;
  }

  /** One sentence. */
  public String summary() {
    List<Long> missed =
        trials.stream().filter(each -> each.smallest == NO_PAGE).map(Trial::startMillis).toList();
    if (missed.isEmpty()) {
      int size = trials.stream().mapToInt(Trial::smallest).max().orElseThrow();
      return "In %s, %s pages at every time tried."
          .formatted(service.name(), effect.describe(effect.sizes().get(size)));
    }
    String fault = effect.describe(effect.largest());
    String times =
        new MissedTimes(trials.stream().map(Trial::startMillis).toList(), missed).describe();
    return isComplete
        ? "In %s, %s pages nobody %s.".formatted(service.name(), fault, times)
        : "In %s, the rules tried do not page for %s %s; other rules may."
            .formatted(service.name(), fault, times);
  }

  /** The headings of {@link #rows}. */
  public List<String> columns() {
    return Stream.concat(Stream.of("UTC"), WeekSlots.DAYS.stream()).toList();
  }

  /**
   * The smallest size that pages by hour and day: "none" if no size does, and "-" if the hour was
   * not tried. Consecutive hours with the same results share a row.
   */
  public List<List<String>> rows() {
    List<List<String>> rows = new ArrayList<>();
    int first = 0;
    for (int hour = 1; hour <= HOURS_PER_DAY; hour++) {
      if (hour == HOURS_PER_DAY || !cellsOf(hour).equals(cellsOf(first))) {
        String hours = String.format(Locale.ROOT, "%02d:00-%02d:00", first, hour);
        rows.add(Stream.concat(Stream.of(hours), cellsOf(first).stream()).toList());
        first = hour;
      }
    }
    return rows;
  }

  private List<String> cellsOf(int hour) {
    return IntStream.range(0, WeekSlots.DAYS.size())
        .mapToObj(day -> smallestIn(day * HOURS_PER_DAY + hour).map(this::label).orElse("-"))
        .toList();
  }

  private String label(int size) {
    return size == NO_PAGE ? "none" : effect.label(effect.sizes().get(size));
  }

  /** The worse result of the two halves of an hour of the week. */
  Optional<Integer> smallestIn(int hourOfWeek) {
    return trials.stream()
        .filter(each -> WeekSlots.of(each.startMillis) / 2 == hourOfWeek)
        .map(Trial::smallest)
        .max(Comparator.comparingInt(size -> size == NO_PAGE ? Integer.MAX_VALUE : size));
  }

  public void writeTo(JsonObject json) {
    json.put("name", name())
        .put("service", service.name())
        .putLowerCase("effect", effect)
        .put("summary", summary())
        .put("trials", trials())
        .put("fired", fired())
        .put("notified", notified())
        .put("paged", paged())
        .put("assumed", isAssumed)
        .put("complete", isComplete)
        .put("sizes", effect.sizes().stream().map(effect::label))
        .put(
            "smallestByHour",
            IntStream.range(0, WeekSlots.PER_WEEK / 2)
                .mapToObj(hour -> smallestIn(hour).orElse(null)));
  }
}
