package dev.skew.history.overlay;

import dev.skew.judge.score.Delays;
import dev.skew.kernel.text.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How all rules together respond to one kind of fault in one service. Counts are of its largest
 * size.
 *
 * @param isComplete false if rules that were not tried may page too, so that the counts are lower
 *     bounds
 * @param isAssumed whether the meaning of a metric is a guess
 */
public record Overlay(
    RecordedService service,
    Effect effect,
    List<Trial> tried,
    boolean isComplete,
    boolean isAssumed) {

  static final int NO_PAGE = -1;

  private static final int HOURS_PER_DAY = 24;

  /**
   * @param delays the delays in the largest fault
   * @param paging the indexes of the sizes that page, in ascending order
   */
  record Trial(long startMillis, Delays delays, List<Integer> paging) {
    int smallest() {
      return paging.isEmpty() ? NO_PAGE : paging.get(0);
    }
  }

  public Overlay {
    tried = List.copyOf(tried);
  }

  /** A name such as "failing requests in web". */
  public String name() {
    return effect.title() + " in " + service.name();
  }

  public int trials() {
    return tried.size();
  }

  public int fired() {
    return secondsToFire().size();
  }

  public int notified() {
    return secondsToNotify().size();
  }

  public int paged() {
    return secondsToPage().size();
  }

  /** Whether a fault of any size pages at any time. */
  public boolean hasPage() {
    return tried.stream().anyMatch(each -> !each.paging.isEmpty());
  }

  /** The times from the start of each fault that fired an alert until it did, shortest first. */
  public List<Double> secondsToFire() {
    return seconds(Delays::fired);
  }

  /** The times from the start of each fault until any receiver was notified. */
  public List<Double> secondsToNotify() {
    return seconds(Delays::notified);
  }

  /** The times from the start of each fault until the first page. */
  public List<Double> secondsToPage() {
    return seconds(Delays::paged);
  }

  private List<Double> seconds(Function<Delays, Double> stage) {
    return tried.stream().map(Trial::delays).map(stage).filter(Double::isFinite).sorted().toList();
  }

  /** One sentence. */
  public String summary() {
    List<Long> missed =
        tried.stream().filter(each -> !each.delays.isPaged()).map(Trial::startMillis).toList();
    if (missed.isEmpty()) {
      int size = smallestThatAlwaysPages();
      return "In %s, %s pages at every time tried."
          .formatted(service.name(), effect.describe(effect.sizes().get(size)));
    }
    String fault = effect.describe(effect.largest());
    String times =
        new MissedTimes(tried.stream().map(Trial::startMillis).toList(), missed).describe();
    boolean smallerPages =
        tried.stream().anyMatch(each -> !each.delays.isPaged() && !each.paging.isEmpty());
    String band = smallerPages ? ", although a smaller fault can page" : "";
    return isComplete
        ? "In %s, %s pages nobody %s%s.".formatted(service.name(), fault, times, band)
        : "In %s, the rules tried do not page for %s %s%s; other rules may."
            .formatted(service.name(), fault, times, band);
  }

  /** The index from which all sizes page, above any gap between two bands. */
  private int smallestThatAlwaysPages() {
    int largestMissed =
        IntStream.range(0, effect.sizes().size())
            .filter(size -> tried.stream().anyMatch(each -> !each.paging.contains(size)))
            .max()
            .orElse(-1);
    return largestMissed + 1;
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
    return tried.stream()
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
