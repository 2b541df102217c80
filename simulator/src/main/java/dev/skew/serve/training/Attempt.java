package dev.skew.serve.training;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One finished drill of one trainee. Field names are part of the journal format.
 *
 * @param id unique among attempts; on a server, the ID of the sandbox
 * @param medal gold, silver, bronze or fail
 * @param timeToMitigate in seconds; null if the impact on users never ended
 * @param timeToResolve in seconds; null if the incident was not resolved
 */
public record Attempt(
    String id,
    String trainee,
    String drill,
    long seed,
    Instant ended,
    String medal,
    @Nullable Double timeToMitigate,
    @Nullable Double timeToResolve) {

  public static final String NAME_RULE =
      "1 to 40 letters, digits, spaces, dots, underscores or hyphens";

  private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N} ._-]{1,40}");
  private static final List<String> MEDALS = List.of("gold", "silver", "bronze", "fail");
  private static final SecureRandom RANDOM = new SecureRandom();

  /** By medal, then by time to resolve. */
  static final Comparator<Attempt> BEST_FIRST =
      Comparator.<Attempt>comparingInt(each -> MEDALS.indexOf(each.medal()))
          .thenComparing(Attempt::timeToResolve, Comparator.nullsLast(Comparator.naturalOrder()));

  public Attempt {
    if (!MEDALS.contains(medal)) {
      throw new IllegalArgumentException("medal must be one of " + MEDALS + ", got " + medal);
    }
  }

  /** An attempt that ends now, with a score in the JSON format of the HTTP API. */
  public static Attempt of(String id, String trainee, String drill, long seed, JsonNode score) {
    return read(id, trainee, drill, seed, Instant.now(), score);
  }

  /** Reads what {@link #writeTo} writes. */
  public static Attempt read(JsonNode json) {
    return read(
        text(json, "id"),
        text(json, "trainee"),
        text(json, "drill"),
        json.required("seed").asLong(),
        Instant.parse(json.required("ended").asText()),
        json);
  }

  private static Attempt read(
      String id, String trainee, String drill, long seed, Instant ended, JsonNode score) {
    return new Attempt(
        id,
        trainee,
        drill,
        seed,
        ended,
        score.required("medal").asText(),
        seconds(score.path("timeToMitigate")),
        seconds(score.path("timeToResolve")));
  }

  private static String text(JsonNode json, String field) {
    JsonNode value = json.path(field);
    if (!value.isTextual() || value.asText().isBlank()) {
      throw new IllegalArgumentException(field + " must be a name, got " + value);
    }
    return value.asText().strip();
  }

  private static @Nullable Double seconds(JsonNode value) {
    if (!value.isNumber() && !value.isNull() && !value.isMissingNode()) {
      throw new IllegalArgumentException("a time must be a number of seconds, got " + value);
    }
    return value.isNumber() ? value.asDouble() : null;
  }

  /** An unpredictable seed that is short enough to type and exact in JavaScript. */
  public static long freshSeed() {
    return 1L + RANDOM.nextInt(999_999_999);
  }

  /** Whether a name follows {@link #NAME_RULE}. */
  public static boolean isName(String name) {
    return !name.isBlank() && NAME.matcher(name).matches();
  }

  /** Whether it earned a medal. */
  public boolean passes() {
    return !medal.equals("fail");
  }

  public void writeTo(JsonObject json) {
    json.put("id", id)
        .put("trainee", trainee)
        .put("drill", drill)
        .put("seed", seed)
        .put("ended", ended.toString())
        .put("medal", medal)
        .putRounded("timeToMitigate", timeToMitigate)
        .putRounded("timeToResolve", timeToResolve);
  }
}
