package dev.skew.rehearse.incident.impact;

import dev.skew.kernel.text.TimeZones;
import dev.skew.kernel.text.Timestamp;
import dev.skew.rehearse.incident.impact.Phrases.Match;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The starts and ends that sentences give in their text, such as "from 09:00 to 09:25 UTC". */
final class StatedTimes {

  /** Sentences past this number add nothing but work. */
  private static final int MAX_SENTENCES = 200;

  /** The longest label beside a time, as in "Repaired 09:25". */
  private static final int LABEL = 25;

  private static final long DAY = Duration.ofDays(1).toNanos();
  private static final Pattern CLOCK = Pattern.compile("(?i)\\d(?::\\d\\d| ?[ap]\\.?m\\b)");
  private static final Pattern WORD = Pattern.compile("(?<![\\w.:/+])\\w");
  private static final String ABOUT =
      "(?:(?:about|around|approximately|approx\\.?|roughly|ca\\.?) |~ ?)?";
  private static final Pattern PREPOSITION =
      Pattern.compile(
          "(?i)(?:\\b(at|on|by|since|from|between|until|till|around|about|approximately|ca\\.?) |[:|] |~ ?)"
              + ABOUT
              + "$");
  private static final Pattern CONNECTOR =
      Pattern.compile(
          "(?i)(?: \\([^()]*\\))?,? ?(?:to|and|until|till|through|-?->|[-~\u2013\u2014\u2192]) ?"
              + ABOUT);

  /** A time, and the cue that says what happened then; {@code FIELD} if that is unknown. */
  record Stated(Fact<Long> fact, Cue cue) {}

  private record Written(Timestamp stamp, int from, int to) {}

  private final Clock clock;

  private final List<Stated> all = new ArrayList<>();

  private StatedTimes(Clock clock) {
    this.clock = clock;
  }

  /** The times, those of the most telling parts first. A range gives BEGINS and ENDS. */
  static List<Stated> of(List<Sentence> sentences, Clock clock) {
    StatedTimes times = new StatedTimes(clock);
    sentences.stream()
        .filter(
            each ->
                each.isProminent()
                    || each.has(Cue.FIELD)
                    || each.hasAny(Cue.TROUBLE)
                    || each.hasAny(Cue.RELIEF))
        .filter(each -> !each.has(Cue.ELSEWHERE) && !each.has(Cue.RESPONSE_TIME))
        .filter(each -> CLOCK.matcher(each.text()).find())
        .sorted(
            Comparator.comparing((Sentence each) -> !isAboutImpact(each))
                .thenComparing(Sentence::part))
        .limit(MAX_SENTENCES)
        .forEach(times::read);
    return times.all;
  }

  /** Whether a range in it is that of the impact, and not of a meeting about it. */
  private static boolean isAboutImpact(Sentence sentence) {
    return sentence.part() == Sentence.Part.IMPACT
        || sentence.hasAny(Set.of(Cue.FIELD, Cue.BEGINS, Cue.SYMPTOM, Cue.FAULT))
        || (sentence.isProminent() && sentence.hasAny(Cue.TROUBLE));
  }

  private void read(Sentence sentence) {
    String text = sentence.text();
    List<Written> times = written(text);
    ZoneId zone = clock.timeline().zone();
    ZoneId in = TimeZones.of(TimeZones.find(text), zone).orElse(zone);
    for (int i = 0; i < times.size(); i++) {
      Written time = times.get(i);
      Long at = clock.offset(time.stamp(), in).orElse(null);
      Optional<Timestamp> until = Timestamp.parse(time.stamp().until());
      if (i + 1 < times.size()
          && CONNECTOR.matcher(text).region(time.to(), times.get(i + 1).from()).matches()) {
        until = Optional.of(times.get(++i).stamp());
      }
      if (at == null) {
        continue;
      }
      if (until.isEmpty()) {
        meaning(sentence, time)
            .or(() -> Optional.of(Cue.FIELD).filter(any -> sentence.isProminent()))
            .ifPresent(cue -> add(sentence, at, cue));
      } else if (isAboutImpact(sentence) || sentence.isProminent()) {
        boolean hasDate = until.get().date() != null;
        add(sentence, at, Cue.BEGINS);
        clock
            .offset(until.get(), in)
            .ifPresent(
                end -> add(sentence, hasDate ? end : at + Math.floorMod(end - at, DAY), Cue.ENDS));
      }
    }
  }

  private static List<Written> written(String text) {
    List<Written> times = new ArrayList<>();
    Matcher word = WORD.matcher(text);
    for (int from = 0; word.find(from); ) {
      int start = word.start();
      // The scanner would take a leading "at" as part of the time.
      boolean isPreposition =
          text.substring(start).matches("(?is)(at|on|about|around|ca\\.?|approx\\.?) .*");
      Timestamp.Prefix found =
          isPreposition ? null : Timestamp.prefix(text.substring(start)).orElse(null);
      from = start + (found == null ? 1 : found.end());
      // As in "09:00 UTC (11:00 CEST)".
      boolean isConversion =
          !times.isEmpty() && text.substring(times.get(times.size() - 1).to(), start).equals(" (");
      if (found != null && found.timestamp().time() != null && !isConversion) {
        times.add(new Written(found.timestamp(), start, from));
      }
    }
    return times;
  }

  /** What the phrase nearest to a time says about it. */
  private static Optional<Cue> meaning(Sentence sentence, Written time) {
    Matcher before = PREPOSITION.matcher(sentence.text().substring(0, time.from()));
    boolean isIntroduced = before.find();
    String preposition =
        isIntroduced && before.group(1) != null ? before.group(1).toLowerCase(Locale.ROOT) : "";
    boolean isField = isIntroduced || sentence.text().length() - (time.to() - time.from()) <= LABEL;
    if (preposition.isEmpty() && !(isField && sentence.row() < 0)) {
      return Optional.empty();
    }
    if (sentence.has(Cue.SYMPTOM)
        && List.of("since", "from", "until", "till").contains(preposition)) {
      return Optional.of(preposition.contains("til") ? Cue.ENDS : Cue.BEGINS);
    }
    return sentence.matches().stream()
        .filter(match -> Cue.TROUBLE.contains(match.cue()) || Cue.RELIEF.contains(match.cue()))
        .min(
            Comparator.comparingInt((Match match) -> distance(sentence, match, time))
                .thenComparing(Match::cue))
        .map(
            match ->
                match.cue() == Cue.SYMPTOM && sentence.has(Cue.ONSET) ? Cue.BEGINS : match.cue());
  }

  /** The distance in characters; another clause counts as far away. */
  private static int distance(Sentence sentence, Match match, Written time) {
    int index = Math.min(match.value().index(), sentence.text().length());
    String between =
        sentence.text().substring(Math.min(index, time.to()), Math.max(index, time.from()));
    boolean isNextClause = index > time.to() && sentence.text().startsWith(" and ", time.to());
    return between.length()
        + (isNextClause || between.matches("(?s).+(?:[,;]| and | but ).*") ? 100 : 0);
  }

  private void add(Sentence sentence, long at, Cue cue) {
    String doubt =
        cue == Cue.BEGINS && !isAboutImpact(sentence)
            ? "This period may not be that of the impact."
            : "";
    all.add(new Stated(sentence.fact(at, doubt).inRow(clock.rowAt(at)), cue));
  }
}
