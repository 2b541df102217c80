package dev.skew.judge.score;

import dev.skew.judge.evidence.Episode;
import dev.skew.judge.statistics.RoundNumbers;
import dev.skew.observe.time.TimeText;
import dev.skew.rehearse.meter.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * What alerts achieved in a period.
 *
 * @param incidents the number of incidents that began in it, and that the alerts could have caught
 * @param catches the catches, in the order of the incidents
 * @param falsePages the number of notifications that no real episode justifies, whether they are
 *     pages or warnings
 * @param undecidedPages the part of these of which nobody has said that it is noise
 * @param noiseWarnings the part of the others that are no pages
 * @param weeks the time for which there was data
 */
public record Tally(
    int incidents,
    List<Catch> catches,
    int falsePages,
    int undecidedPages,
    int noiseWarnings,
    double weeks) {

  public static final double WEEK_MILLIS = 7 * 86_400_000.0;

  /** An incident, and the time of its first alert. */
  public record Catch(Episode incident, long atMillis) {

    /** The time to detect, which is 0 for an early alert. */
    public double seconds() {
      return incident.secondsUntil(atMillis);
    }

    /** The time by which the alert preceded the incident; 0 if it did not. */
    public long leadMillis() {
      return Math.max(0, incident.range().fromMillis() - atMillis);
    }
  }

  /** A tally that does not tell warnings from pages. */
  public Tally(
      int incidents, List<Catch> catches, int falsePages, int undecidedPages, double weeks) {
    this(incidents, catches, falsePages, undecidedPages, 0, weeks);
  }

  Tally withNoiseWarnings(int count) {
    return new Tally(incidents, catches, falsePages, undecidedPages, count, weeks);
  }

  public int caught() {
    return catches.size();
  }

  public boolean hasCaught(Episode incident) {
    return catches.stream().anyMatch(each -> each.incident().equals(incident));
  }

  /** Returns empty if the incident is not caught. */
  public OptionalLong firstAlertMillis(Episode incident) {
    return catches.stream()
        .filter(each -> each.incident().equals(incident))
        .mapToLong(Catch::atMillis)
        .findFirst();
  }

  /** The incidents that are caught here, but not in another tally. */
  public List<Episode> caughtBeyond(Tally other) {
    return catches.stream().map(Catch::incident).filter(each -> !other.hasCaught(each)).toList();
  }

  /** The false pages that are known to be noise. */
  public int noisePages() {
    return falsePages - undecidedPages;
  }

  public double falsePagesPerWeek() {
    return perWeek(falsePages);
  }

  /** Converts a count in this period to a rate. */
  public double perWeek(int count) {
    return count == 0 ? 0 : count / weeks;
  }

  /** Whether the pages that are known to be noise keep a budget. */
  public boolean isWithin(double pagesPerWeek) {
    return perWeek(noisePages()) <= pagesPerWeek;
  }

  /** Returns NaN if no incident was caught. */
  public double medianSeconds() {
    return catches.stream()
        .mapToDouble(Catch::seconds)
        .sorted()
        .skip(Math.max(0, caught() - 1) / 2)
        .findFirst()
        .orElse(Double.NaN);
  }

  /** For example, {@code 2 of 2 incidents after 2m, 3 false pages (3.5 a week)}. */
  public String text() {
    return text(
        undecidedPages == 0 ? "" : Sentences.count(undecidedPages, "undecided notification"));
  }

  /** The tally in words, with the given phrase for what is undecided, which may be empty. */
  public String text(String undecided) {
    List<String> parts = new ArrayList<>();
    if (incidents > 0) {
      parts.add("%d of %s%s".formatted(caught(), Sentences.count(incidents, "incident"), timing()));
    }
    if (noisePages() > 0) {
      parts.add("%s (%s a week)".formatted(noiseText(), rateText(noisePages())));
    } else if (undecided.isEmpty()) {
      parts.add("no false notification");
    }
    if (!undecided.isEmpty()) {
      parts.add(undecided);
    }
    return String.join(", ", parts);
  }

  private String noiseText() {
    int pages = noisePages() - noiseWarnings;
    List<String> kinds = new ArrayList<>();
    if (pages > 0) {
      kinds.add(Sentences.count(pages, "false page"));
    }
    if (noiseWarnings > 0) {
      kinds.add(Sentences.count(noiseWarnings, "false warning"));
    }
    return String.join(" and ", kinds);
  }

  private String timing() {
    if (catches.isEmpty()) {
      return "";
    }
    return isEarly() ? ", " + delayText() : " after " + delayText();
  }

  /** The rate of all false pages. */
  public String rateText() {
    return rateText(falsePages);
  }

  /**
   * Formats a weekly rate as precisely as the rates of simulated runs, which a report shows beside
   * it.
   */
  public String rateText(int count) {
    double rate = perWeek(count);
    return rate >= 10
        ? String.format(Locale.ROOT, "%,.0f", rate)
        : RoundNumbers.text(rate, rate < 1 ? 1 : 2);
  }

  /** The median time to detect, or the median lead such as {@code 3h ahead}. */
  public String delayText() {
    if (catches.isEmpty()) {
      return "-";
    }
    return isEarly()
        ? TimeText.duration(medianLeadMillis()) + " ahead"
        : TimeText.duration(Math.round(medianSeconds() * 1000));
  }

  /** 0 unless most of the caught incidents had an alert before they began. */
  public long medianLeadMillis() {
    return catches.stream()
        .mapToLong(Catch::leadMillis)
        .sorted()
        .skip(Math.max(0, caught() - 1) / 2)
        .findFirst()
        .orElse(0);
  }

  private boolean isEarly() {
    return medianLeadMillis() > 0;
  }
}
