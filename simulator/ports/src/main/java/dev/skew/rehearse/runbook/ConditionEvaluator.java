package dev.skew.rehearse.runbook;

import dev.skew.kernel.SimTime;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogRecord;
import dev.skew.observe.log.OperatorLines;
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
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;

/** Finds when runbook conditions were first met in a run. Times are virtual nanoseconds. */
final class ConditionEvaluator {

  /** The step at which PromQL conditions are evaluated. */
  private static final long STEP_MILLIS = 5_000;

  private static final int STEPS_PER_QUERY = 1_000;

  /**
   * A check blocks a thread that a server shares among sandboxes, so it waits only briefly for a
   * SQL process. A check that fails is repeated when the checklist is next read.
   */
  private static final SqlLimits LIMITS = new SqlLimits(1, 5, 512, Duration.ofSeconds(1));

  private final SiteRecorder site;
  private final Monitoring monitoring;
  private final Set<TypedText> typed;

  private final Map<QueryKey, CachedResult> cache = new HashMap<>(); // never iterated

  /** A query and the time from which its result counts. */
  private record QueryKey(String query, long fromNanos) {}

  /** A cached result, as queries are slow: a match is kept, and a miss is retried after a delay. */
  private record CachedResult(long queriedNanos, OptionalLong since) {}

  /**
   * @param typed may grow
   */
  ConditionEvaluator(SiteRecorder site, Monitoring monitoring, Set<TypedText> typed) {
    this.site = site;
    this.monitoring = monitoring;
    this.typed = typed;
  }

  /**
   * The first time, at or after a given one, at which all actions are done and all effects hold
   * together.
   *
   * @throws ConditionException if a condition cannot be evaluated in this run
   */
  OptionalLong firstMetNanos(List<Condition> conditions, long fromNanos) throws ConditionException {
    long actionNanos = fromNanos;
    List<Condition> effects = new ArrayList<>();
    for (Condition each : conditions) {
      if (each.isAction()) {
        OptionalLong actionAt = actionTime(each, fromNanos);
        if (actionAt.isEmpty()) {
          return actionAt;
        }
        actionNanos = Math.max(actionNanos, actionAt.getAsLong());
      } else {
        effects.add(each);
      }
    }
    return allEffectsTime(effects, actionNanos);
  }

  private OptionalLong actionTime(Condition condition, long fromNanos) {
    return condition instanceof Condition.Performed action
        ? performedTime(action, fromNanos)
        : typedTime(((Condition.Typed) condition).text(), fromNanos);
  }

  private OptionalLong allEffectsTime(List<Condition> effects, long actionNanos)
      throws ConditionException {
    long atNanos = actionNanos;
    for (int metCount = 0; metCount < effects.size(); ) {
      for (Condition each : effects) {
        OptionalLong met = effectTime(each, actionNanos, atNanos);
        if (met.isEmpty()) {
          return met;
        }
        metCount = met.getAsLong() == atNanos ? metCount + 1 : 1;
        atNanos = met.getAsLong();
      }
    }
    return OptionalLong.of(atNanos);
  }

  /**
   * @param actionNanos the time of the action; earlier telemetry cannot show its effect
   * @param atNanos the earliest time to return
   */
  private OptionalLong effectTime(Condition condition, long actionNanos, long atNanos)
      throws ConditionException {
    if (condition instanceof Condition.Sql sql) {
      OptionalLong since = cachedQuery(sql.query(), actionNanos);
      return since.isPresent() ? OptionalLong.of(Math.max(atNanos, since.getAsLong())) : since;
    }
    return condition instanceof Condition.Promql query
        ? firstResultTime(
            query.expression(),
            Math.max(atNanos, actionNanos + monitoring.profile().longestScrapeInterval().toNanos()))
        : resolvedTime(((Condition.Resolved) condition).alert(), atNanos);
  }

  private OptionalLong performedTime(Condition.Performed action, long fromNanos) {
    List<LogRecord> log = site.premises().log();
    for (int i = 0; i < log.size(); i++) {
      LogLine line = log.get(i).line();
      if (line.kind().equals("operator-act")
          && line.event() instanceof OperatorLines.AuditEvent audit
          && action.matches(audit.command())
          && nanosAt(log.get(i).ingestedNanos()) >= fromNanos
          && !hasFailed(line, log.subList(i, log.size()))) {
        return OptionalLong.of(nanosAt(log.get(i).ingestedNanos()));
      }
    }
    return OptionalLong.empty();
  }

  /** Whether the tool later reported a failure. Both log lines start with the command. */
  private static boolean hasFailed(LogLine action, List<LogRecord> later) {
    String command = action.fields().replaceFirst("\"nodes\":.*", "");
    return later.stream()
        .map(LogRecord::line)
        .filter(line -> line.kind().equals("operator-act-answered"))
        .filter(line -> line.fields().startsWith(command))
        .findFirst()
        .filter(result -> result.level() == LogLine.Level.ERROR)
        .isPresent();
  }

  private OptionalLong typedTime(String text, long fromNanos) {
    String needle = TypedText.normalize(text);
    return typed.stream()
        .filter(each -> each.atNanos() >= fromNanos && each.text().equals(needle))
        .mapToLong(TypedText::atNanos)
        .min();
  }

  private OptionalLong firstResultTime(Expr expression, long fromNanos) throws ConditionException {
    List<String> dropped = monitoring.droppedMetrics(PromqlEngine.format(expression));
    if (!dropped.isEmpty()) {
      throw new ConditionException(
          "promql: the monitoring profile drops or renames " + String.join(", ", dropped));
    }
    long beginMillis = monitoring.millisAt(0);
    long nowMillis = monitoring.millisAt(site.premises().nowNanos());
    long steps = (fromNanos / SimTime.MILLISECOND + STEP_MILLIS - 1) / STEP_MILLIS;
    for (long at = beginMillis + steps * STEP_MILLIS; at <= nowMillis; ) {
      long until = Math.min(nowMillis, at + (STEPS_PER_QUERY - 1) * STEP_MILLIS);
      OptionalLong found = firstPoint(expression, at, until);
      if (found.isPresent()) {
        return OptionalLong.of((found.getAsLong() - beginMillis) * SimTime.MILLISECOND);
      }
      at += STEPS_PER_QUERY * STEP_MILLIS;
    }
    return OptionalLong.empty();
  }

  private OptionalLong firstPoint(Expr expression, long fromMillis, long untilMillis)
      throws ConditionException {
    try {
      return monitoring
          .engine()
          .range(expression, monitoring.series(), fromMillis, untilMillis, STEP_MILLIS)
          .series()
          .stream()
          .map(Points::samples)
          .mapToLong(samples -> samples.millisAt(0))
          .min();
    } catch (PromqlQueryException e) {
      throw new ConditionException("promql: " + e.getMessage());
    }
  }

  /** An alert that has not fired yet is not resolved. */
  private OptionalLong resolvedTime(String alert, long fromNanos) throws ConditionException {
    if (!RulePack.alertNames(monitoring.ruleGroups()).contains(alert)) {
      throw new ConditionException("resolved: no rule defines the alert " + alert);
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

  private OptionalLong cachedQuery(String query, long fromNanos) throws ConditionException {
    QueryKey key = new QueryKey(query, fromNanos);
    CachedResult cached = cache.get(key);
    long nowNanos = site.premises().nowNanos();
    if (cached != null
        && (cached.since().isPresent()
            || nowNanos < cached.queriedNanos() + STEP_MILLIS * SimTime.MILLISECOND)) {
      return cached.since();
    }
    OptionalLong since = runQuery(query, fromNanos);
    cache.put(key, new CachedResult(nowNanos, since));
    return since;
  }

  private OptionalLong runQuery(String query, long fromNanos) throws ConditionException {
    List<String> values = query.contains("?") ? List.of(date(fromNanos)) : List.of();
    SqlDatabase database =
        new SqlDatabase(site.snapshots(), site.nowNanos(), LIMITS, Optional.empty());
    try {
      SqlAnswer result = database.execute(query, values);
      Object since = result.rows().isEmpty() ? null : result.rows().get(0).get(0);
      return since == null ? OptionalLong.empty() : OptionalLong.of(nanosOf(since.toString()));
    } catch (SqlQueryException e) {
      throw new ConditionException("sql: " + e.getMessage());
    }
  }

  private String date(long atNanos) {
    Instant date = Instant.ofEpochMilli(monitoring.millisAt(0)).plusNanos(atNanos);
    return LocalDateTime.ofInstant(date, ZoneOffset.UTC).toString();
  }

  private long nanosOf(String date) throws ConditionException {
    try {
      Instant instant = LocalDateTime.parse(date.replace(' ', 'T')).toInstant(ZoneOffset.UTC);
      return nanosAt(instant.getEpochSecond() * SimTime.SECOND + instant.getNano());
    } catch (DateTimeException e) {
      throw new ConditionException(
          "sql: the query must return the timestamp at which the condition became true,"
              + " got "
              + date);
    }
  }

  /**
   * @param epochNanos a timestamp since the Unix epoch
   */
  private long nanosAt(long epochNanos) {
    return epochNanos - monitoring.millisAt(0) * SimTime.MILLISECOND;
  }
}
