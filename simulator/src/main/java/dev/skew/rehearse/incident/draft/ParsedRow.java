package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.Row;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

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
  private static final Pattern MONITOR =
      Pattern.compile(
          "(?i)monitoring|pager.*|alertmanager|prometheus|opsgenie|datadog|nagios|statuspage");
  private static final Pattern FINDING = Pattern.compile("(?i)diagnos.*|detect.*");
  private static final Pattern INEFFECTIVE =
      Pattern.compile(
          "(?i)no (effect|change|improvement|luck)|(not|n.t) (help|fix|work|resolve|come)|\\bstill\\b|persists");

  static ParsedRow of(Row row) {
    List<Clause> clauses =
        Clause.split(row.message()).stream().map(clause -> withRowMood(clause, row)).toList();
    List<List<Mention>> mentions =
        clauses.stream().map(Vocabulary.STANDARD::find).filter(found -> !found.isEmpty()).toList();
    return new ParsedRow(clauses, mentions);
  }

  /** Adjusts a clause's mood by the type and author of its row. */
  private static Clause withRowMood(Clause clause, Row row) {
    if (NOTIFICATION.matcher(row.kind()).matches() || MONITOR.matcher(row.actor()).matches()) {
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
