package dev.skew.serve.http.telemetry;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.silence.SilenceAction;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.telemetry.ObservationEndpoints.MatcherRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.jspecify.annotations.Nullable;

/**
 * A new or changed silence, as a client of Alertmanager posts it. Unknown fields are ignored,
 * because clients send back those that they have read, such as the status.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record PostedSilence(
    @Nullable String id,
    @Nullable List<MatcherRequest> matchers,
    @Nullable String startsAt,
    @Nullable String endsAt,
    @Nullable String createdBy,
    @Nullable String comment,
    @Nullable Map<String, @Nullable String> annotations) {

  /** Covers the delay of a request, and the error of the client's clock. */
  private static final Duration TOLERANCE = Duration.ofSeconds(5);

  /** Keeps times within the range of nanoseconds. */
  private static final int MAX_YEARS = 70;

  /** The ID of the silence to update; empty for a new silence. */
  Optional<String> updatedId() {
    return Optional.ofNullable(id).filter(text -> !text.isEmpty());
  }

  /**
   * Validates the silence, and converts it to an action that adds a new one.
   *
   * @param likelyAgeNanos how long ago the client means it to start, if its start is close to that
   */
  SilenceAction.Add toAction(Call call, long likelyAgeNanos) {
    List<LabelMatcher> parsedMatchers =
        ObservationEndpoints.matchers(required("matchers", matchers));
    Instant start = time("startsAt", startsAt);
    Instant end = time("endsAt", endsAt);
    Instant present = presentOfClient(start.plusNanos(likelyAgeNanos));
    checkPeriod(start, end, present);
    Duration delay = Duration.ofMillis(Math.max(0, Duration.between(present, start).toMillis()));
    return new SilenceAction.Add(
        "",
        parsedMatchers,
        delay,
        Duration.between(present, end).minus(delay),
        ObservationEndpoints.author(call, required("createdBy", createdBy)),
        required("comment", comment),
        annotationTexts());
  }

  /**
   * Prefers the current time that the request implies to that of the server. A silence for "one
   * hour from now" then starts at once, and lasts exactly one hour.
   */
  private static Instant presentOfClient(Instant implied) {
    Instant serverTime = Instant.now();
    boolean isPlausible = Duration.between(implied, serverTime).abs().compareTo(TOLERANCE) < 0;
    return isPlausible ? implied : serverTime;
  }

  private static void checkPeriod(Instant start, Instant end, Instant present) {
    if (!start.isBefore(end)) {
      throw HttpProblem.badRequest("Failed to create silence: start time must be before end time");
    }
    if (!end.isAfter(present)) {
      throw HttpProblem.badRequest("Failed to create silence: end time can't be in the past");
    }
    if (Duration.between(present, end).toDays() > MAX_YEARS * 365) {
      throw HttpProblem.badRequest("the silence must end within " + MAX_YEARS + " years");
    }
  }

  private Map<String, String> annotationTexts() {
    Map<String, String> texts = new TreeMap<>();
    if (annotations != null) {
      annotations.forEach((name, value) -> texts.put(name, Objects.requireNonNullElse(value, "")));
    }
    return texts;
  }

  private static Instant time(String name, @Nullable String text) {
    try {
      Instant time = OffsetDateTime.parse(required(name, text)).toInstant();
      return time.isBefore(Instant.EPOCH) ? Instant.EPOCH : time;
    } catch (DateTimeParseException e) {
      throw HttpProblem.badRequest(name + " must be a time such as 2030-01-01T09:00:00Z");
    }
  }

  private static <T> T required(String name, @Nullable T value) {
    if (value == null) {
      throw new HttpProblem(StatusCodes.UNPROCESSABLE_CONTENT, name + " in body is required");
    }
    return value;
  }
}
