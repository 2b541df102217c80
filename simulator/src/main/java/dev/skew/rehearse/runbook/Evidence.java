package dev.skew.rehearse.runbook;

import dev.skew.kernel.SimTime;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogRecord;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlQueryException;
import dev.skew.observe.promql.PromqlResult.Points;
import dev.skew.observe.sql.SqlAnswer;
import dev.skew.observe.sql.SqlDatabase;
import dev.skew.observe.sql.SqlLimits;
import dev.skew.observe.sql.SqlQueryException;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.SiteRecorder;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** What can be seen of a run, and since when. All instants are virtual, in nanoseconds. */
final class Evidence {

  /** How often an expression is looked at, at whole multiples. */
  private static final long LOOK_MILLIS = 5_000;

  private static final int LOOKS_AT_ONCE = 1_000;

  /**
   * A check blocks a thread that a server shares among sandboxes, so it hardly waits for a SQL
   * process. A check that fails is repeated when the checklist is next read.
   */
  private static final SqlLimits LIMITS = new SqlLimits(1, 5, 512, Duration.ofSeconds(1));

  private final SiteRecorder site;
  private final Monitoring monitoring;
  private final List<TypedLine> typed;

  private final Map<Question, Heard> heard = new HashMap<>(); // never iterated

  /** A query, and from when on its answer counts. */
  private record Question(String query, long fromNanos) {}

  /** A query takes a while: what it has answered stays, and it is not asked again at once. */
  private record Heard(long askedNanos, OptionalLong since) {}

  /** What somebody typed in a shell, and when. */
  record TypedLine(long atNanos, String line) {}

  /**
   * @param typed in the order of time; may grow
   */
  Evidence(SiteRecorder site, Monitoring monitoring, List<TypedLine> typed) {
    this.site = site;
    this.monitoring = monitoring;
    this.typed = typed;
  }

  /**
   * The first instant, from another one on, at which people have acted and all that must follow is
   * so together.
   *
   * @throws UnjudgedException when one of the conditions has no answer here
   */
  OptionalLong first(List<Condition> conditions, long fromNanos) throws UnjudgedException {
    long actedNanos = fromNanos;
    List<Condition> effects = new ArrayList<>();
    for (Condition each : conditions) {
      if (each.isDeed()) {
        OptionalLong deed = deed(each, fromNanos);
        if (deed.isEmpty()) {
          return deed;
        }
        actedNanos = Math.max(actedNanos, deed.getAsLong());
      } else {
        effects.add(each);
      }
    }
    return together(effects, actedNanos);
  }

  private OptionalLong deed(Condition condition, long fromNanos) {
    return condition instanceof Condition.Did act
        ? did(act, fromNanos)
        : typed(((Condition.Typed) condition).words(), fromNanos);
  }

  private OptionalLong together(List<Condition> effects, long actedNanos) throws UnjudgedException {
    long atNanos = actedNanos;
    for (int agreed = 0; agreed < effects.size(); ) {
      for (Condition each : effects) {
        OptionalLong met = effect(each, actedNanos, atNanos);
        if (met.isEmpty()) {
          return met;
        }
        agreed = met.getAsLong() == atNanos ? agreed + 1 : 1;
        atNanos = met.getAsLong();
      }
    }
    return OptionalLong.of(atNanos);
  }

  /**
   * @param actedNanos telemetry from before says nothing of what people did
   * @param atNanos the earliest answer
   */
  private OptionalLong effect(Condition condition, long actedNanos, long atNanos)
      throws UnjudgedException {
    if (condition instanceof Condition.Sql sql) {
      OptionalLong since = answered(sql.query(), actedNanos);
      return since.isPresent() ? OptionalLong.of(Math.max(atNanos, since.getAsLong())) : since;
    }
    return condition instanceof Condition.Promql query
        ? yielding(
            query.expression(),
            Math.max(atNanos, actedNanos + monitoring.profile().longestScrapeInterval().toNanos()))
        : resolved(((Condition.Resolved) condition).alert(), atNanos);
  }

  private OptionalLong did(Condition.Did act, long fromNanos) {
    List<LogRecord> log = site.premises().log();
    for (int i = 0; i < log.size(); i++) {
      LogLine line = log.get(i).line();
      if (line.kind().equals("operator-act")
          && act.isIn(line.message())
          && nanosAt(log.get(i).ingestedNanos()) >= fromNanos
          && !hasFailed(line, log.subList(i, log.size()))) {
        return OptionalLong.of(nanosAt(log.get(i).ingestedNanos()));
      }
    }
    return OptionalLong.empty();
  }

  /** Whether the tool said later that it could not do it. Both lines begin with the command. */
  private static boolean hasFailed(LogLine act, List<LogRecord> later) {
    String command = act.fields().replaceFirst("\"nodes\":.*", "");
    return later.stream()
        .map(LogRecord::line)
        .filter(line -> line.kind().equals("operator-act-answered"))
        .filter(line -> line.fields().startsWith(command))
        .findFirst()
        .filter(answer -> answer.level() == LogLine.Level.ERROR)
        .isPresent();
  }

  private OptionalLong typed(String words, long fromNanos) {
    String wanted = plain(words);
    return typed.stream()
        .filter(each -> each.atNanos() >= fromNanos && plain(each.line()).contains(wanted))
        .mapToLong(TypedLine::atNanos)
        .findFirst();
  }

  private static String plain(String line) {
    return line.strip().replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
  }

  private OptionalLong yielding(Expr expression, long fromNanos) throws UnjudgedException {
    List<String> dropped = monitoring.droppedMetrics(PromqlEngine.format(expression));
    if (!dropped.isEmpty()) {
      throw new UnjudgedException(
          "promql: the monitoring profile drops or renames " + String.join(", ", dropped));
    }
    long beginMillis = monitoring.millisAt(0);
    long nowMillis = monitoring.millisAt(site.premises().nowNanos());
    long looks = (fromNanos / SimTime.MILLISECOND + LOOK_MILLIS - 1) / LOOK_MILLIS;
    for (long at = beginMillis + looks * LOOK_MILLIS; at <= nowMillis; ) {
      long until = Math.min(nowMillis, at + (LOOKS_AT_ONCE - 1) * LOOK_MILLIS);
      OptionalLong found = firstPoint(expression, at, until);
      if (found.isPresent()) {
        return OptionalLong.of((found.getAsLong() - beginMillis) * SimTime.MILLISECOND);
      }
      at += LOOKS_AT_ONCE * LOOK_MILLIS;
    }
    return OptionalLong.empty();
  }

  private OptionalLong firstPoint(Expr expression, long fromMillis, long untilMillis)
      throws UnjudgedException {
    try {
      return monitoring
          .engine()
          .range(expression, monitoring.series(), fromMillis, untilMillis, LOOK_MILLIS)
          .series()
          .stream()
          .map(Points::samples)
          .mapToLong(samples -> samples.millisAt(0))
          .min();
    } catch (PromqlQueryException e) {
      throw new UnjudgedException("promql: " + e.getMessage());
    }
  }

  /** An alert that has not fired yet is not resolved. */
  private OptionalLong resolved(String alert, long fromNanos) throws UnjudgedException {
    if (!RulePack.alertNames(monitoring.ruleGroups()).contains(alert)) {
      throw new UnjudgedException("resolved: no rule defines the alert " + alert);
    }
    long fromMillis = monitoring.millisAt(fromNanos);
    List<AlertEpisode> episodes =
        monitoring.episodes().stream()
            .filter(each -> each.alertName().equals(alert) && each.firedAtMillis().isPresent())
            .toList();
    OptionalLong millis =
        LongStream.concat(
                LongStream.of(fromMillis),
                episodes.stream().flatMapToLong(each -> each.endedAtMillis().stream()))
            .filter(at -> at >= fromMillis && isResolved(episodes, at))
            .min();
    return millis.isPresent()
        ? OptionalLong.of(Math.max(fromNanos, nanosAt(millis.getAsLong() * SimTime.MILLISECOND)))
        : millis;
  }

  private static boolean isResolved(List<AlertEpisode> episodes, long atMillis) {
    List<AlertEpisode> fired =
        episodes.stream()
            .filter(each -> each.firedAtMillis().orElse(Long.MAX_VALUE) <= atMillis)
            .toList();
    return !fired.isEmpty()
        && fired.stream().allMatch(each -> each.endedAtMillis().orElse(Long.MAX_VALUE) <= atMillis);
  }

  private OptionalLong answered(String query, long fromNanos) throws UnjudgedException {
    Question question = new Question(query, fromNanos);
    Heard before = heard.get(question);
    long nowNanos = site.premises().nowNanos();
    if (before != null
        && (before.since().isPresent()
            || nowNanos < before.askedNanos() + LOOK_MILLIS * SimTime.MILLISECOND)) {
      return before.since();
    }
    OptionalLong since = ask(query, fromNanos);
    heard.put(question, new Heard(nowNanos, since));
    return since;
  }

  private OptionalLong ask(String query, long fromNanos) throws UnjudgedException {
    List<String> values = query.contains("?") ? List.of(date(fromNanos)) : List.of();
    SqlDatabase database =
        new SqlDatabase(site.copies(), site.nowNanos(), LIMITS, Optional.empty());
    try {
      SqlAnswer answer = database.ask(query, values);
      Object since = answer.rows().isEmpty() ? null : answer.rows().get(0).get(0);
      return since == null ? OptionalLong.empty() : OptionalLong.of(nanosOf(since.toString()));
    } catch (SqlQueryException e) {
      throw new UnjudgedException("sql: " + e.getMessage());
    }
  }

  private String date(long atNanos) {
    Instant date = Instant.ofEpochMilli(monitoring.millisAt(0)).plusNanos(atNanos);
    return LocalDateTime.ofInstant(date, ZoneOffset.UTC).toString();
  }

  private long nanosOf(String date) throws UnjudgedException {
    try {
      Instant instant = LocalDateTime.parse(date.replace(' ', 'T')).toInstant(ZoneOffset.UTC);
      return nanosAt(instant.getEpochSecond() * SimTime.SECOND + instant.getNano());
    } catch (DateTimeException e) {
      throw new UnjudgedException(
          "sql: the query must return the timestamp at which the condition became true,"
              + " got "
              + date);
    }
  }

  /**
   * @param epochNanos a date, since the Unix epoch
   */
  private long nanosAt(long epochNanos) {
    return epochNanos - monitoring.millisAt(0) * SimTime.MILLISECOND;
  }
}
