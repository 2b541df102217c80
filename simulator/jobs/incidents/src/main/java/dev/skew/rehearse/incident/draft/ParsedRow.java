package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.Row;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The clauses of a row's text and the rules that match them.
 *
 * @param mentions the matches of each clause that has any, in order of precedence
 */
record ParsedRow(List<Clause> clauses, List<List<Mention>> mentions) {

  static final ParsedRow EMPTY = new ParsedRow(List.of(), List.of());

  private static final Pattern NOTIFICATION =
      Pattern.compile(
          "(?i)alert.*|page.*|comms|declare|status.*|notif.*|ack.*|escalat.*|trigger.*");
  private static final Pattern FINDING = Pattern.compile("(?i)diagnos.*|detect.*");

  /** Parses a row. The names of the people are in lower case. */
  static ParsedRow of(Row row, Set<String> people) {
    List<Clause> clauses =
        Clause.split(row.message()).stream()
            .map(clause -> People.unmask(withRowMood(clause, row), people))
            .toList();
    List<List<Mention>> mentions =
        clauses.stream().map(Vocabulary.STANDARD::find).filter(found -> !found.isEmpty()).toList();
    return new ParsedRow(clauses, mentions);
  }

  /** Adjusts a clause's mood by the type of its row. */
  private static Clause withRowMood(Clause clause, Row row) {
    if (NOTIFICATION.matcher(row.kind()).matches()) {
      return clause.in(Clause.Mood.ALERT);
    }
    return clause.mood() == Clause.Mood.EVENT && FINDING.matcher(row.kind()).matches()
        ? clause.in(Clause.Mood.FINDING)
        : clause;
  }

  boolean says(String name) {
    return clauses.stream().anyMatch(clause -> clause.says(name));
  }

  /**
   * An action can be meant to help any host, but one host is back even if another is still down.
   */
  boolean callsIneffective(Mention response) {
    List<String> returned =
        response.isReturn() ? response.clause().values(RowToken.HOST) : List.of();
    return clauses.stream()
        .filter(clause -> clause.says("ineffective"))
        .anyMatch(
            clause -> returned.isEmpty() || !Collections.disjoint(returned, hostsNear(clause)));
  }

  Stream<Mention> allMentions() {
    return mentions.stream().flatMap(List::stream);
  }

  /** The hosts of the nearest clause before this one that names any, or else of one after it. */
  List<String> hostsNear(Clause clause) {
    int index = clauses.indexOf(clause);
    return IntStream.concat(
            IntStream.iterate(index, i -> i >= 0, i -> i - 1),
            IntStream.range(index + 1, clauses.size()))
        .mapToObj(i -> clauses.get(i).values(RowToken.HOST))
        .filter(hosts -> !hosts.isEmpty())
        .findFirst()
        .orElse(List.of());
  }
}
