package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A part of a sentence that can state one event. */
record Clause(List<RowToken> tokens, Mood mood) {

  /** How a clause relates to the events at the time of its row. */
  enum Mood {
    EVENT(""),
    /** A discovery or a stated cause, which started earlier. */
    FINDING(""),
    HYPOTHESIS("a hypothesis, question or plan"),
    ALERT("an alert or status update"),
    ONGOING("a status update on something that began earlier");

    /** The reason why it suggests no command; empty if it can suggest one. */
    final String skipReason;

    Mood(String skipReason) {
      this.skipReason = skipReason;
    }
  }

  private static final Set<String> SENTENCE_ENDS = Set.of(".", ";", "!", "?", "\n");
  private static final Set<String> CONJUNCTIONS =
      Words.of(", and then but so causing leaving which while when");
  private static final Set<String> CAUSAL = Words.of("after because due following since caused");
  private static final Set<String> CONDITIONAL =
      Words.of("before until if unless whether avoid prevent instead rather");

  private static final Set<String> HYPOTHETICAL =
      Words.of(
          """
          suspect suspects suspected suspecting suspicion maybe perhaps possibly possible probably
          likely might may could would should will shall hypothesis theory think thinks thought
          believe believes believed guess wonder wonders wondering assume assumed assumes seems seem
          appears consider considers considered considering discuss discusses discussed discussing
          propose proposes proposed suggest suggests suggested plan plans planning prepare prepares
          preparing decide decides decided decision investigate investigates investigating
          investigated check checks checked checking look looks looked looking ask asks asked risk
          potential potentially todo need needs want wants let ll going please recommend recommends
          recommended unclear unsure similar resembles yesterday ago previous previously ready
          review reviews reviewed documentation documented explains explained analysed analyzed
          analysing analyzing
          """);
  private static final Set<String> DISMISSIVE =
      Words.of("ruled unconfirmed excluded herring dismissed disproved unrelated postponed");
  private static final Set<String> ALERTING =
      Words.of(
          """
          alert alerts alerted alerting alarm alarms page pages paged paging pager pagerduty
          opsgenie fires fired firing statuspage status acknowledged acknowledges ack acked declared
          declares notified notifies announce announces announced tweet tweeted posted warning warns
          postmortem retrospective ticket case monitoring
          """);

  /** With one of these, an alarm is a state of a system, not a notification. */
  private static final Set<String> ALARMS =
      SystemTerms.all().stream()
          .flatMap(each -> each.words(Setting.ALARMS).stream())
          .collect(Collectors.toSet());

  private static final Set<String> FOUND =
      Words.of(
          """
          found finds find identified identifies identify discovered discovers confirmed confirms
          notices noticed realize realizes realized realised determined determines traced cause
          shows show showed reveals revealed sees saw spots spotted diagnosed observed observes
          finding learned learns uncovered
          """);
  private static final Set<String> CONTINUING =
      Words.of("still remains remain remained continues continue continuing persists ongoing");

  /** Splits a row. A hypothesis or an alert extends to the end of its sentence, or to "but". */
  static List<Clause> split(String text) {
    List<Clause> clauses = new ArrayList<>();
    List<RowToken> tokens = Tokenizer.tokens(text);
    int start = 0;
    for (int i = 0; i <= tokens.size(); i++) {
      if (i == tokens.size() || SENTENCE_ENDS.contains(tokens.get(i).text())) {
        List<RowToken> sentence = tokens.subList(start, i);
        boolean isQuestion = i < tokens.size() && tokens.get(i).is("?");
        boolean isDoubted = isQuestion || contains(sentence, DISMISSIVE);
        splitSentence(sentence, isDoubted ? Mood.HYPOTHESIS : Mood.EVENT, clauses);
        start = i + 1;
      }
    }
    return clauses;
  }

  private static void splitSentence(List<RowToken> sentence, Mood initial, List<Clause> clauses) {
    Mood inherited = initial;
    int start = 0;
    for (int i = 0; i <= sentence.size(); i++) {
      if (i < sentence.size() && !isBoundary(sentence, i)) {
        continue;
      }
      List<RowToken> part = sentence.subList(start, i);
      String opener = start == 0 ? "" : sentence.get(start - 1).text();
      inherited = opener.equals("but") ? initial : inherited;
      Mood mood = mood(part, opener, inherited);
      if (!part.isEmpty()) {
        clauses.add(new Clause(List.copyOf(part), mood));
      }
      boolean carriesOver = mood != Mood.ONGOING && !CAUSAL.contains(opener);
      inherited = carriesOver ? mood : inherited;
      start = i + 1;
    }
  }

  private static boolean isBoundary(List<RowToken> sentence, int index) {
    String word = sentence.get(index).text();
    if (word.equals("and") || word.equals(",")) {
      return !joinsHosts(sentence, index)
          && !(word.equals("and") && followsBetween(sentence, index));
    }
    return CONJUNCTIONS.contains(word) || CAUSAL.contains(word) || CONDITIONAL.contains(word);
  }

  private static boolean joinsHosts(List<RowToken> sentence, int index) {
    int before = index > 1 && sentence.get(index - 1).is(",") ? index - 2 : index - 1;
    int after =
        index + 2 < sentence.size() && sentence.get(index + 1).is("and") ? index + 2 : index + 1;
    return before >= 0
        && after < sentence.size()
        && sentence.get(before).is(RowToken.HOST)
        && sentence.get(after).is(RowToken.HOST)
        && !startsNewStatement(sentence, before, after);
  }

  /** In "a switch isolates db-1, db-2 takes over", the list has a verb on both sides. */
  private static boolean startsNewStatement(List<RowToken> sentence, int before, int after) {
    return before > 1
        && sentence.get(before + 1).is(",")
        && !sentence.get(before - 1).is(",")
        && after + 1 < sentence.size()
        && !CONJUNCTIONS.contains(sentence.get(after + 1).text());
  }

  private static boolean followsBetween(List<RowToken> sentence, int index) {
    return contains(sentence.subList(Math.max(0, index - 7), index), Set.of("between"));
  }

  private static Mood mood(List<RowToken> part, String opener, Mood inherited) {
    if (inherited == Mood.HYPOTHESIS
        || CONDITIONAL.contains(opener)
        || contains(part, HYPOTHETICAL)) {
      return Mood.HYPOTHESIS;
    }
    if (inherited == Mood.ALERT || (contains(part, ALERTING) && !contains(part, ALARMS))) {
      return Mood.ALERT;
    }
    if (contains(part, CONTINUING)) {
      return Mood.ONGOING;
    }
    return CAUSAL.contains(opener) || contains(part, FOUND) ? Mood.FINDING : inherited;
  }

  private static boolean contains(List<RowToken> tokens, Set<String> words) {
    return tokens.stream().anyMatch(token -> words.contains(token.text()));
  }

  boolean hasAny(Set<String> words) {
    return contains(tokens, words);
  }

  boolean has(String word) {
    return indexOf(word) >= 0;
  }

  int indexOf(String word) {
    return positions().filter(i -> tokens.get(i).is(word)).findFirst().orElse(-1);
  }

  IntStream positions() {
    return IntStream.range(0, tokens.size());
  }

  /** Empty outside the clause. */
  String word(int index) {
    return index < 0 || index >= tokens.size() ? "" : tokens.get(index).text();
  }

  /** The values of the tokens of one class, without repetitions. */
  List<String> values(String tokenClass) {
    return tokens.stream()
        .filter(token -> token.is(tokenClass))
        .map(RowToken::value)
        .distinct()
        .toList();
  }

  /** The roles of the systems that it names. */
  List<String> systems() {
    return tokens.stream().flatMap(token -> HostNames.systemOf(token.text()).stream()).toList();
  }

  /** The part between two positions, which can lie outside it. */
  Clause slice(int from, int to) {
    return new Clause(tokens.subList(Math.max(0, from), Math.min(tokens.size(), to)), mood);
  }

  Clause without(BitSet omitted) {
    return new Clause(
        positions().filter(i -> !omitted.get(i)).mapToObj(tokens::get).toList(), mood);
  }
}
