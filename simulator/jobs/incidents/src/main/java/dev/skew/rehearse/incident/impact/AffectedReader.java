package dev.skew.rehearse.incident.impact;

import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the service that the sentences about symptoms name most. */
final class AffectedReader {

  /** The weight of a mention in the title or under "Impact". */
  private static final int PROMINENT = 3;

  /** The mentions of a name, and the sentence of the first. */
  private record Votes(Sentence sentence, int weight, boolean isUsual) {
    Votes plus(Votes other) {
      return new Votes(sentence, weight + other.weight, isUsual || other.isUsual);
    }
  }

  private AffectedReader() {}

  static Optional<Fact<String>> read(List<Sentence> sentences, Timeline timeline) {
    Set<String> people =
        timeline.rows().stream()
            .map(Row::actor)
            .distinct()
            .flatMap(actor -> Word.split(actor).stream())
            .map(Word::text)
            .collect(Collectors.toSet());
    Map<String, Votes> votes = new LinkedHashMap<>();
    sentences.stream()
        .filter(each -> each.isSymptom() && each.part() != Sentence.Part.LESSONS)
        .sorted(Comparator.comparing(Sentence::part))
        .forEach(each -> count(each, people, votes));
    return votes.entrySet().stream()
        .filter(each -> each.getValue().isUsual() || each.getValue().weight() > 2)
        .max(Comparator.comparingInt(each -> each.getValue().weight()))
        .map(each -> fact(each.getKey(), each.getValue().sentence()));
  }

  private static Fact<String> fact(String name, Sentence first) {
    boolean isAside = first.part().compareTo(Sentence.Part.TIMELINE) > 0;
    return first.fact(
        name, isAside ? "No symptom in the title, summary, impact or rows names it." : "");
  }

  private static void count(Sentence sentence, Set<String> people, Map<String, Votes> votes) {
    boolean isProminent = sentence.part().compareTo(Sentence.Part.TITLE) <= 0;
    Votes usual = new Votes(sentence, isProminent ? PROMINENT : 1, true);
    sentence.values(Cue.USUAL_NAME).distinct().forEach(word -> vote(word.text(), usual, votes));
    if (sentence.has(Cue.LOGINS)) {
      vote("logins", usual, votes);
    }
    Stream.concat(
            sentence.values(Cue.NAME),
            sentence.values(Cue.SUBJECT).filter(word -> isProminent || isDomain(word)))
        .distinct()
        .filter(word -> !people.contains(word.text()) && isName(word))
        .forEach(
            word ->
                vote(
                    isDomain(word) ? word.text().replaceAll("^www\\.|\\..*", "") : word.text(),
                    new Votes(sentence, 2 * usual.weight(), isDomain(word)),
                    votes));
  }

  private static boolean isDomain(Word word) {
    return word.type().equals("DOMAIN");
  }

  private static boolean isName(Word word) {
    List<Cue> cues = Phrases.find(word.text()).stream().map(Phrases.Match::cue).toList();
    return cues.contains(Cue.USUAL_NAME)
        || (cues.isEmpty() && word.text().matches("[a-z][a-z\\d._-]{2,}(?<!ed|ly|ing)"));
  }

  /** The singular and the plural count together, under the form that came first. */
  private static void vote(String word, Votes vote, Map<String, Votes> votes) {
    String name = ImpactAnswers.serviceName(word);
    String known =
        Stream.of(name + "s", name + "es", name.replaceAll("s$", ""), name.replaceAll("es$", ""))
            .filter(votes::containsKey)
            .findFirst()
            .orElse(name);
    if (!known.isEmpty()) {
      votes.merge(known, vote, Votes::plus);
    }
  }
}
