package dev.skew.rehearse.drill;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.simulation.Omission;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link ScoreJson} writes, for display. The JSON omits what only scoring needs: the
 * hints and alternative classes of a fault, and the level of a hint.
 */
public final class ScoreReader {

  private ScoreReader() {}

  public static Score read(String text) {
    JsonNode score = JsonText.parse(text);
    return new Score(
        medal(score),
        score.path("faults").valueStream().map(ScoreReader::fault).toList(),
        optionalGrade(score.path("calm")),
        optionalGrade(score.path("dataLoss")),
        score.path("claims").valueStream().map(ScoreReader::claim).toList(),
        score.path("hints").valueStream().map(ScoreReader::hint).toList(),
        score.path("assisted").asBoolean() || !score.path("hints").isEmpty(),
        score.has("exercise") ? Optional.of(outcome(score)) : Optional.empty(),
        communication(score));
  }

  private static Communication communication(JsonNode score) {
    JsonNode affected = score.path("usersAffected");
    List<Remark> remarks = new ArrayList<>();
    Map<Remark, List<String>> feedback = new HashMap<>();
    for (JsonNode each : score.path("statusUpdates")) {
      Remark update = remark(each, Remark.Kind.STATUS_UPDATE, "text");
      remarks.add(update);
      if (each.has("feedback")) {
        feedback.put(update, strings(each.path("feedback")));
      }
    }
    for (JsonNode each : score.path("refusedClaims")) {
      remarks.add(remark(each, Remark.Kind.REFUSED_CLAIM, "claim"));
    }
    return new Communication(
        affected.isNumber() ? OptionalLong.of(nanos(affected)) : OptionalLong.empty(),
        remarks,
        feedback,
        strings(score.path("stakeholderNotes")),
        score.path("falseAllClear").asBoolean(),
        Optional.ofNullable(score.path("updateVerdict").textValue()).map(UpdateVerdict::labeled));
  }

  private static Remark remark(JsonNode json, Remark.Kind kind, String textField) {
    return new Remark(
        kind,
        json.path("who").asText(),
        nanos(json.path("at")),
        json.path(textField).asText(),
        json.path("reason").asText(),
        json.has("missing") ? facts(json) : null);
  }

  private static UpdateFacts facts(JsonNode update) {
    return new UpdateFacts(
        constant(UserImpact.Level.class, update.path("impact")),
        constant(UpdateFacts.Status.class, update.path("status")),
        update.has("nextAt") ? nanos(update.path("nextAt")) : null);
  }

  private static <E extends Enum<E>> @Nullable E constant(Class<E> type, JsonNode label) {
    return label.isTextual() ? Enum.valueOf(type, label.asText().toUpperCase(Locale.ROOT)) : null;
  }

  private static DrillOutcome outcome(JsonNode score) {
    JsonNode harm = score.path("harm");
    return new DrillOutcome(
        DrillOutcome.Exercise.valueOf(score.path("exercise").asText().toUpperCase(Locale.ROOT)),
        score.path("timeToMitigate").asDouble(Double.POSITIVE_INFINITY),
        score.path("timeToResolve").asDouble(Double.POSITIVE_INFINITY),
        strings(score.path("remaining")),
        new Harm(
            grade(harm),
            harm.path("failedRequests").asLong(),
            harm.path("lostWrites").asLong(),
            strings(harm.path("restarts")),
            strings(harm.path("wrongEscalations")),
            strings(harm.path("unneededChanges")),
            strings(harm.path("damage"))),
        score.has("timeToPage")
            ? Optional.of(
                new DrillOutcome.Paging(
                    score.path("pagedBy").asText(""),
                    score.path("timeToPage").asDouble(Double.POSITIVE_INFINITY)))
            : Optional.empty(),
        score.has("lostWrites")
            ? Optional.of(lostWrites(score.path("lostWrites")))
            : Optional.empty(),
        score.path("omissions").valueStream().map(ScoreReader::omission).toList());
  }

  private static Omission omission(JsonNode json) {
    return new Omission(
        Keyword.find(Omission.Kind.values(), json.path("kind").asText()).orElseThrow(),
        json.path("entry").asText(),
        nanos(json.path("at")),
        json.path("text").asText(),
        json.path("command").asText());
  }

  private static LostWrites lostWrites(JsonNode json) {
    Map<LossReason, Long> counts = new EnumMap<>(LossReason.class);
    for (JsonNode each : json.path("reasons")) {
      String name = each.path("reason").asText().toUpperCase(Locale.ROOT).replace('-', '_');
      counts.put(LossReason.valueOf(name), each.path("writes").asLong());
    }
    return new LostWrites(counts);
  }

  private static List<String> strings(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }

  private static Score.FaultScore fault(JsonNode json) {
    Set<String> nodes = Set.copyOf(strings(json.path("nodes")));
    List<FaultClass> classes =
        List.of(FaultTypes.classNamed(json.path("class").asText()).orElseThrow());
    HiddenFault fault =
        new HiddenFault(
            json.path("entry").asText(),
            json.path("command").asText(),
            classes,
            classes,
            "",
            "",
            List.of(nodes),
            /* needsPlace= */ false,
            nanos(json.path("began")),
            nanos(json.path("resolved")),
            nanos(json.path("resolved")),
            HiddenFault.LOOKBACK_NANOS);
    Grade resolution = grade(json.path("resolution"));
    FaultEnding ending =
        Keyword.find(FaultEnding.Kind.values(), json.path("ending").asText())
            .map(
                kind ->
                    new FaultEnding(
                        kind, strings(json.path("remaining")), json.path("repair").asText()))
            .orElseGet(() -> FaultEnding.impliedBy(fault, resolution));
    return new Score.FaultScore(fault, grade(json.path("detection")), resolution, ending);
  }

  private static Score.CheckedClaim claim(JsonNode json) {
    String[] words = json.path("claim").asText().split(" ", 3);
    List<String> nodes = words.length < 3 ? List.of() : List.of(words[2].split(",", -1));
    Claim claim =
        new Claim(
            json.path("who").asText(),
            nanos(json.path("at")),
            FaultTypes.classNamed(words[1]).orElse(null),
            nodes);
    return new Score.CheckedClaim(
        claim, json.path("right").asBoolean(), json.path("explanation").asText());
  }

  private static Hints.Hint hint(JsonNode json) {
    return new Hints.Hint(
        new DrillLog.HintRequest(json.path("who").asText(), nanos(json.path("at"))),
        0,
        json.path("text").asText());
  }

  private static Optional<Grade> optionalGrade(JsonNode json) {
    return json.isObject() ? Optional.of(grade(json)) : Optional.empty();
  }

  private static Grade grade(JsonNode json) {
    return new Grade(
        medal(json),
        json.path("value").asDouble(Double.POSITIVE_INFINITY),
        json.path("evidence").asText());
  }

  private static Medal medal(JsonNode json) {
    return Medal.valueOf(json.path("medal").asText().toUpperCase(Locale.ROOT));
  }

  private static long nanos(JsonNode seconds) {
    return seconds.isNumber() ? Math.round(seconds.asDouble() * 1e9) : Long.MAX_VALUE;
  }
}
