package dev.skew.serve.http.sandbox;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.skew.kernel.text.JsonNumbers;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.sandbox.ClockMove;
import dev.skew.serve.sandbox.Pace;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.StopCondition;
import dev.skew.serve.sandbox.StopCondition.Kind;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request to control the clock. Its methods throw {@link HttpProblem} if it is invalid.
 *
 * @param action pause, resume, speed, step or run-until; optional if a speed is given
 * @param by the length of a step, such as 10s
 * @param until the virtual time at which to pause, such as 5m
 * @param waits whether to respond only when the clock has paused; a condition implies it
 * @param query pauses earlier, once this PromQL expression returns a series
 * @param alert pauses earlier, once this alert fires
 * @param alertResolved pauses earlier, once this alert has fired and no longer does
 * @param within the deadline of a condition, counted from now
 * @param id the idempotency key of a request that waits
 */
record ClockRequest(
    @Nullable String action,
    @Nullable Double speed,
    @Nullable String by,
    @Nullable String until,
    @JsonProperty("wait") @Nullable Boolean waits,
    @Nullable String query,
    @Nullable String alert,
    @Nullable String alertResolved,
    @Nullable String within,
    @Nullable String id) {

  private static final int MAX_QUERY_LENGTH = 4_000;

  /** Whether it asks for a {@link ClockMove}, as opposed to a change of pace. */
  boolean isMove() {
    return Boolean.TRUE.equals(waits)
        || query != null
        || alert != null
        || alertResolved != null
        || within != null;
  }

  /** The change of pace, which the sandbox applies later, to its pace at that time. */
  UnaryOperator<Pace> change(long nowNanos, long endNanos) {
    require(id == null, "id requires \"wait\": true");
    String name = action == null ? (speed == null ? "" : "speed") : action;
    return switch (name) {
      case "pause" -> Pace::paused;
      case "resume" -> speed == null ? pace -> Pace.running(pace.speed()) : toSpeed(speed);
      case "speed" -> {
        double wanted = HttpProblem.required(speed, "speed", "a number such as 10");
        yield wanted == 0 ? Pace::paused : toSpeed(wanted);
      }
      case "step" -> {
        long byNanos = stepNanos();
        yield pace -> pace.fastForwardTo(nowNanos + byNanos);
      }
      case "run-until" -> {
        long untilNanos = untilNanos();
        require(untilNanos >= nowNanos && untilNanos <= endNanos, outOfRange(nowNanos, endNanos));
        yield pace -> pace.fastForwardTo(untilNanos);
      }
      default ->
          throw HttpProblem.badRequest(
              "action must be pause, resume, speed, step or run-until, got '" + name + "'");
    };
  }

  private static UnaryOperator<Pace> toSpeed(double speed) {
    Pace next = SandboxEndpoints.running(speed);
    return pace -> next;
  }

  /** The goal of a move. It may lie in the past, because the request may be a repetition. */
  ClockMove.Goal goal(SandboxRun run) {
    require(
        "step".equals(action) || "run-until".equals(action),
        "action must be step or run-until in a request that waits");
    require(speed == null, "a request that waits runs at full speed; remove speed");
    require(!Boolean.FALSE.equals(waits), "a request with a condition always waits; remove wait");
    StopCondition condition = condition(run);
    if ("step".equals(action)) {
      require(
          condition == null && until == null && within == null,
          "step takes only by; use run-until for a time or a condition");
      return new ClockMove.Goal(stepNanos(), true, null);
    }
    require(by == null, "by applies only to step; use until or within");
    if (condition == null) {
      require(
          within == null,
          "within is the deadline of a condition; add query, alert or alertResolved, or use step");
      require(untilNanos() <= run.endNanos(), outOfRange(run.nowNanos(), run.endNanos()));
      return new ClockMove.Goal(untilNanos(), false, null);
    }
    require(
        (until == null) != (within == null),
        "a condition needs one deadline: either within, such as 5m from now, or until");
    return within == null
        ? new ClockMove.Goal(untilNanos(), false, condition)
        : new ClockMove.Goal(SandboxEndpoints.nanos("within", within), true, condition);
  }

  private @Nullable StopCondition condition(SandboxRun run) {
    require(
        Stream.of(query, alert, alertResolved).filter(Objects::nonNull).count() <= 1,
        "specify only one of query, alert and alertResolved; a query can combine conditions");
    if (query != null) {
      require(
          query.length() <= MAX_QUERY_LENGTH,
          "query must have at most " + MAX_QUERY_LENGTH + " characters");
      return validated("query", new StopCondition(Kind.QUERY, query), run);
    }
    if (alert != null) {
      return validated("alert", new StopCondition(Kind.ALERT_FIRING, alert), run);
    }
    return alertResolved == null
        ? null
        : validated("alertResolved", new StopCondition(Kind.ALERT_RESOLVED, alertResolved), run);
  }

  private static StopCondition validated(String field, StopCondition condition, SandboxRun run) {
    HttpProblem.parse(field, () -> condition.on(run.monitoring()));
    return condition;
  }

  private long stepNanos() {
    return SandboxEndpoints.nanos("by", by == null ? "1s" : by);
  }

  private long untilNanos() {
    return SandboxEndpoints.nanos(
        "until", HttpProblem.required(until, "until", "a virtual time such as 5m"));
  }

  private String outOfRange(long nowNanos, long endNanos) {
    return "until must be between the current time (%s s) and the end (%s s), got %s"
        .formatted(JsonNumbers.seconds(nowNanos), JsonNumbers.seconds(endNanos), until);
  }

  private static void require(boolean isValid, String problem) {
    if (!isValid) {
      throw HttpProblem.badRequest(problem);
    }
  }
}
