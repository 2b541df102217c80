package dev.skew.training.progress;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.drill.Harm;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.ScoreReader;
import dev.skew.rehearse.drill.UpdateVerdict;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.training.course.Assignment;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One finished drill of one trainee. Field names are part of the journal format.
 *
 * @param id unique among attempts; on a server, it starts with the ID of the sandbox
 * @param course the name of a team's course; empty for the built-in one
 * @param cause the cause that the seed selected; empty if it is unknown or there is only one
 * @param medal gold, silver, bronze or fail
 * @param timeToMitigate the time to mitigate, in seconds; null if the impact on users never ended
 * @param timeToResolve the time to resolve, in seconds; null if the incident was not resolved
 * @param isAbandoned whether it was given up or deleted before its end
 * @param isTeam whether the trainee took part in a hosted drill
 * @param isPractice whether it only records that an incident was started with a chosen seed
 * @param conduct null if it was abandoned, or recorded by release 1.1.0 or earlier
 */
public record Attempt(
    String id,
    String trainee,
    String course,
    String drill,
    long seed,
    String cause,
    Instant ended,
    String medal,
    @Nullable Double timeToMitigate,
    @Nullable Double timeToResolve,
    boolean isAbandoned,
    boolean isTeam,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isPractice,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Conduct conduct) {

  /**
   * How an attempt was played.
   *
   * @param assisted whether there was a hint, or another person acted in a solo attempt
   * @param toldUsers whether users got a complete status update, and no false all-clear
   * @param harm the {@link Harm#charges charges} for harm; null if they were not scored, or if
   *     release 1.2.0 recorded the attempt
   * @param updateVerdict whether the status updates count; null before model 7
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Conduct(
      boolean assisted,
      boolean toldUsers,
      @Nullable List<String> harm,
      @Nullable UpdateVerdict updateVerdict) {

    public Conduct {
      harm = harm == null ? null : List.copyOf(harm);
    }

    static Conduct of(Score score) {
      return new Conduct(
          score.isAssisted(),
          score.communication().hasToldUsersTruly(),
          score.outcome().map(each -> each.harm().charges()).orElse(null),
          score.communication().verdict().orElse(null));
    }

    private static Conduct read(JsonNode json) {
      JsonNode harm = json.path("harm");
      JsonNode verdict = json.path("updateVerdict");
      return new Conduct(
          json.path("assisted").asBoolean(),
          json.path("toldUsers").asBoolean(),
          harm.isArray() ? harm.valueStream().map(JsonNode::asText).toList() : null,
          verdict.isTextual() ? UpdateVerdict.labeled(verdict.asText()) : null);
    }

    private void writeTo(JsonObject json) {
      json.put("assisted", assisted).put("toldUsers", toldUsers);
      if (harm != null) {
        json.put("harm", harm);
      }
      if (updateVerdict != null) {
        json.put("updateVerdict", updateVerdict.label());
      }
    }
  }

  /** How long a person is taken to remember an incident, and to keep a skill without using it. */
  public static final Duration MEMORY = Duration.ofDays(90);

  public static final String NAME_RULE =
      "1 to 40 letters, digits, spaces, dots, underscores or hyphens, or an email address";

  /** Stands for every deleted person, so nobody may take it. */
  public static final String DELETED = "deleted person";

  public static final String RESERVED =
      " must not be a spelling of \"" + DELETED + "\", which is reserved; choose another name";

  private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N} ._-]{1,40}");
  private static final Pattern EMAIL =
      Pattern.compile("[\\p{L}\\p{N}._%+'#=-]{1,64}@[\\p{L}\\p{N}.-]{1,189}");
  private static final List<String> MEDALS = List.of("gold", "silver", "bronze", "fail");
  private static final SecureRandom RANDOM = new SecureRandom();

  /** Passes come first, and among them solo, assisted and team results, by medal and time. */
  static final Comparator<Attempt> BEST_FIRST =
      Comparator.<Attempt, Boolean>comparing(each -> !each.passes())
          .thenComparing(Attempt::isTeam)
          .thenComparing(Attempt::wasAssisted)
          .thenComparingInt(each -> MEDALS.indexOf(each.medal()))
          .thenComparing(Attempt::timeToResolve, Comparator.nullsLast(Comparator.naturalOrder()));

  /** The second release stored no course or cause. */
  public Attempt {
    course = Objects.requireNonNullElse(course, "");
    cause = Objects.requireNonNullElse(cause, "");
    if (!MEDALS.contains(medal)) {
      throw new IllegalArgumentException("medal must be one of " + MEDALS + ", got " + medal);
    }
  }

  /** An attempt that ends now, with a score in the JSON format of the HTTP API. */
  public static Attempt of(
      String id, String trainee, String course, Scenario drill, long seed, JsonNode score) {
    return new Attempt(
        id,
        trainee,
        course,
        drill.name(),
        seed,
        drill.cause(seed).orElse(""),
        Instant.now(),
        score.required("medal").asText(),
        seconds(score.path("timeToMitigate")),
        seconds(score.path("timeToResolve")),
        /* isAbandoned= */ false,
        /* isTeam= */ false,
        /* isPractice= */ false,
        Conduct.of(ScoreReader.read(score.toString())));
  }

  /**
   * This result of a team, for one of its members.
   *
   * @param listedAs the name of the drill in their progress
   */
  public Attempt forParticipant(String name, String listedAs) {
    String ownId = id + "-" + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    return new Attempt(
        ownId,
        name,
        course,
        listedAs,
        seed,
        cause,
        ended,
        medal,
        timeToMitigate,
        timeToResolve,
        isAbandoned,
        /* isTeam= */ true,
        isPractice,
        conduct);
  }

  /** An attempt that is given up now. Only its seed tells the cause. */
  public static Attempt abandoned(
      String id, String trainee, String course, String drill, long seed) {
    return unscored(id, trainee, course, drill, seed, "", /* isPractice= */ false);
  }

  /**
   * The start of practice with a chosen seed. It has no result, but its variant is no longer new.
   */
  public static Attempt practice(String trainee, String course, Assignment played) {
    String cause = played.drill().scenario().cause(played.seed()).orElse("");
    String drill = played.drill().name();
    return unscored(
        freshId(), trainee, course, drill, played.seed(), cause, /* isPractice= */ true);
  }

  /** An attempt without a score is either practice or abandoned. */
  private static Attempt unscored(
      String id,
      String trainee,
      String course,
      String drill,
      long seed,
      String cause,
      boolean isPractice) {
    return new Attempt(
        id,
        trainee,
        course,
        drill,
        seed,
        cause,
        Instant.now(),
        "fail",
        null,
        null,
        /* isAbandoned= */ !isPractice,
        /* isTeam= */ false,
        isPractice,
        null);
  }

  /** Reads what {@link #writeTo} writes. */
  public static Attempt read(JsonNode json) {
    return new Attempt(
        text(json, "id"),
        text(json, "trainee"),
        json.path("course").asText(""),
        text(json, "drill"),
        json.required("seed").asLong(),
        json.path("cause").asText(""),
        Instant.parse(json.required("ended").asText()),
        json.required("medal").asText(),
        seconds(json.path("timeToMitigate")),
        seconds(json.path("timeToResolve")),
        json.path("abandoned").asBoolean(),
        json.path("team").asBoolean(),
        json.path("practice").asBoolean(),
        json.path("assisted").isBoolean() ? Conduct.read(json) : null);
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

  /** An ID for an attempt that has no sandbox. */
  public static String freshId() {
    return UUID.randomUUID().toString();
  }

  /** An unpredictable seed that is short enough to type and exact in JavaScript. */
  public static long freshSeed() {
    return 1L + RANDOM.nextInt(999_999_999);
  }

  /** Whether a name reads as {@link #DELETED}, in any case and with any separators or accents. */
  public static boolean isReserved(String name) {
    return Normalizer.normalize(name, Normalizer.Form.NFKD)
        .replaceAll("[^\\p{L}\\p{N}@]", "")
        .equalsIgnoreCase(DELETED.replace(" ", ""));
  }

  /** Whether a name follows {@link #NAME_RULE}. */
  public static boolean isName(String name) {
    return !name.isBlank()
        && (NAME.matcher(name).matches() || EMAIL.matcher(name.strip()).matches());
  }

  /** The stored form of a name. Identity providers differ in the case of email addresses. */
  public static String normalize(String name) {
    return name.contains("@") ? name.strip().toLowerCase(Locale.ROOT) : name.strip();
  }

  /** Whether it earned a medal. */
  public boolean passes() {
    return !medal.equals("fail");
  }

  /** False also if the record does not say. */
  public boolean wasAssisted() {
    return conduct != null && conduct.assisted();
  }

  /** Whether it is known to be the result of a team, or assisted. */
  public boolean hadHelp() {
    return isTeam || wasAssisted();
  }

  /** What sets it apart from an attempt that was played to its end alone and unaided. */
  public Optional<String> qualifier() {
    if (isAbandoned) {
      return Optional.of("abandoned");
    }
    if (hadHelp()) {
      return Optional.of(isTeam ? "team" : "assisted");
    }
    return conduct == null && passes() ? Optional.of("help unknown") : Optional.empty();
  }

  /** The medal with its qualifier. */
  public String result() {
    return medal + qualifier().map(each -> " (" + each + ")").orElse("");
  }

  /** Its cause. If the record has none, the seed selects it; empty if the drill has only one. */
  public String causeIn(Scenario scenario) {
    return cause.isEmpty() ? scenario.cause(seed).orElse("") : cause;
  }

  /** When it is longer ago than {@link #MEMORY}. */
  public Instant forgotten() {
    return ended.plus(MEMORY);
  }

  boolean hasFaded() {
    return !Instant.now().isBefore(forgotten());
  }

  /** The ID of its sandbox, if it was played on a server. */
  public String sandbox() {
    return isTeam ? id.replaceFirst("-[0-9a-f-]{36}$", "") : id;
  }

  public void writeTo(JsonObject json) {
    json.put("id", id)
        .put("trainee", trainee)
        .putUnlessEmpty("course", course)
        .put("drill", drill)
        .put("seed", seed)
        .putUnlessEmpty("cause", cause)
        .put("ended", ended.toString())
        .put("medal", medal)
        .putRounded("timeToMitigate", timeToMitigate)
        .putRounded("timeToResolve", timeToResolve);
    if (isTeam) {
      json.put("team", true);
    }
    if (isPractice) {
      json.put("practice", true);
    }
    if (isAbandoned) {
      json.put("abandoned", true);
    }
    if (conduct != null) {
      conduct.writeTo(json);
    }
  }
}
