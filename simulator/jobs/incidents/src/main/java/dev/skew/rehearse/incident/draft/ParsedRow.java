package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.Row;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The clauses of a row's text and the rules that match them.
 *
 * @param mentions for each clause that has any, its matches in order of precedence
 */
record ParsedRow(List<Clause> clauses, List<List<Mention>> mentions) {

  static final ParsedRow EMPTY = new ParsedRow(List.of(), List.of());

  private static final Pattern NOTIFICATION =
      Pattern.compile(
          "(?i)alert.*|page.*|comms|declare|status.*|notif.*|ack.*|escalat.*|trigger.*");
  private static final Pattern FINDING = Pattern.compile("(?i)diagnos.*|detect.*");
  private static final Pattern INEFFECTIVE =
      Pattern.compile(
          "(?i)no (effect|change|improvement|luck)|(not|n.t) (help|fix|work|resolve|come)|\\bstill\\b|persists");

  private static final Pattern REPLACEMENT =
      Pattern.compile("(?i)\\b(replac|recycl|re-?creat|re-?provision|rebuil[dt])");
  private static final Pattern STUCK =
      Pattern.compile(
          "(?i)\\b(hangs|hung|stuck|(not|n.t|never|fail(s|ed) to) (c[oa]mes? (back|up)|boot|start))");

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
      return new Clause(clause.tokens(), Clause.Mood.ALERT);
    }
    return clause.mood() == Clause.Mood.EVENT && FINDING.matcher(row.kind()).matches()
        ? new Clause(clause.tokens(), Clause.Mood.FINDING)
        : clause;
  }

  /** Whether a row reports that its action did not help. */
  static boolean isIneffective(Row row) {
    return INEFFECTIVE.matcher(row.message()).find();
  }

  static boolean isReplacement(Row row) {
    return REPLACEMENT.matcher(row.message()).find();
  }

  /** Whether a row reports that a machine did not come back. */
  static boolean isStuck(Row row) {
    return STUCK.matcher(row.message()).find();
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
