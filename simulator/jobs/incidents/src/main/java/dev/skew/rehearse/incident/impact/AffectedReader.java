package dev.skew.rehearse.incident.impact;

import dev.skew.rehearse.incident.Timeline;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Proposes the affected service: the one that the sentences about symptoms name most. */
public final class AffectedReader {

  private static final String PROPOSAL = "The affected service is a proposal until you confirm it.";

  /** The weight of a mention in the title or under "Impact". */
  private static final int PROMINENT = 3;

  /** The place of a name, as in "the booking service" and "35% of checkout requests". */
  private static final Pattern NAME =
      Pattern.compile(
          "(?:^|\\b(?:the|our|of|all|some|most) )(?!(?:the|our|all|some|most|these|other|whole|entire) )"
              + "([a-z][\\w-]{2,40}) (?:service|api|app|site|requests|success)\\b");

  private AffectedReader() {}

  /** Without a system, a name is a word in the place of one. */
  static Optional<Fact<String>> read(List<Sentence> sentences) {
    return mostNamed(
        sentences,
        text -> NAME.matcher(text).results().map(each -> ImpactAnswers.serviceName(each.group(1))));
  }

  /** Takes a function that gives the service of a system which a word names, if any. */
  public static Optional<Fact<String>> among(
      Timeline timeline, Function<String, Optional<String>> service) {
    return mostNamed(
        Sentence.of(timeline),
        text -> Stream.of(text.split("[^a-z0-9-]+")).flatMap(word -> service.apply(word).stream()));
  }

  private static Optional<Fact<String>> mostNamed(
      List<Sentence> sentences, Function<String, Stream<String>> names) {
    Map<String, Sentence> first = new LinkedHashMap<>();
    Map<String, Integer> votes = new LinkedHashMap<>();
    for (Sentence each : sentences.stream().sorted(Comparator.comparing(Sentence::part)).toList()) {
      if (each.isSymptom() && each.part().compareTo(Sentence.Part.TIMELINE) <= 0) {
        int weight = each.part().compareTo(Sentence.Part.TITLE) <= 0 ? PROMINENT : 1;
        for (String name : names.apply(each.text().toLowerCase(Locale.ROOT)).distinct().toList()) {
          first.putIfAbsent(name, each);
          votes.merge(name, weight, Integer::sum);
        }
      }
    }
    return first.entrySet().stream()
        .max(Comparator.comparing(each -> votes.getOrDefault(each.getKey(), 0)))
        .map(each -> each.getValue().fact(each.getKey(), PROPOSAL));
  }
}
