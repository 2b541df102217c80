package dev.skew.training.debrief;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.ScoreReader;
import dev.skew.training.progress.Briefing;
import dev.skew.training.review.Postmortem;
import dev.skew.training.review.PostmortemJson;
import dev.skew.training.room.Message;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The debrief of a finished drill, as the JSON that is stored and served. It keeps the score as it
 * was written, so that no later release changes a word of it. Immutable.
 */
public final class StoredDebrief {

  /** The largest result of {@link #bounded}, in UTF-8. */
  public static final int MAX_BYTES = 256 * 1024;

  private final ObjectNode tree;

  private StoredDebrief(ObjectNode tree) {
    this.tree = tree;
  }

  /**
   * The parts that are known when a drill is scored. The others take further runs.
   *
   * @param score in the JSON format of the HTTP API
   * @param explanation the paragraphs on what happened
   * @param path the commands of the responders
   */
  public static StoredDebrief of(
      Briefing drill, long seed, String score, List<String> explanation, List<ShellLine> path) {
    return new StoredDebrief(
        treeOf(
            json -> {
              drill.writeTo(json.putObject("drill"));
              json.put("seed", seed)
                  .putRaw("score", score)
                  .put("explanation", explanation)
                  .putObjects("path", path, StoredDebrief::writeLine);
            }));
  }

  /** Reads what {@link #json} writes; empty if the text is damaged. */
  public static Optional<StoredDebrief> read(String text) {
    try {
      return JsonText.mapper().readTree(text) instanceof ObjectNode tree
              && tree.at("/score/medal").isTextual()
          ? Optional.of(new StoredDebrief(tree))
          : Optional.empty();
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  /** Adds the commands of the reference responder in the same incident. */
  public StoredDebrief withReference(List<ShellLine> reference) {
    ObjectNode added =
        treeOf(json -> json.putObjects("reference", reference, StoredDebrief::writeLine));
    return edited(copy -> copy.setAll(added));
  }

  /**
   * Adds the timeline of the incident.
   *
   * @param messages the messages of the channel from which it was built
   */
  public StoredDebrief withPostmortem(Postmortem postmortem, List<Message> messages) {
    JsonNode added = JsonText.parse(PostmortemJson.of(postmortem));
    PersonalEntries.markPeople(added.path("timeline"), messages);
    return edited(copy -> copy.set("postmortem", added));
  }

  /** The same debrief without the names of these people, and without what they wrote. */
  public StoredDebrief without(Collection<String> people) {
    return edited(copy -> people.forEach(name -> new PersonalEntries(name).eraseFrom(copy)));
  }

  /** The commands, claims, updates and messages under these names, as a JSON array. */
  public String entriesOf(Collection<String> names) {
    return tree.arrayNode()
        .addAll(names.stream().flatMap(name -> new PersonalEntries(name).findIn(tree)).toList())
        .toString();
  }

  /** Applies a function to every text, such as one that hides secrets. */
  public StoredDebrief withTexts(UnaryOperator<String> change) {
    return edited(copy -> JsonTexts.replace(copy, change));
  }

  /** The same debrief within {@link #MAX_BYTES}. If that loses anything, it says so. */
  public StoredDebrief bounded() {
    return edited(
        copy -> {
          if (SizeLimit.exceeds(copy, MAX_BYTES)) {
            SizeLimit.shorten(copy.put("shortened", true), MAX_BYTES);
          }
        });
  }

  public boolean isShortened() {
    return tree.path("shortened").asBoolean();
  }

  public Briefing drill() {
    return Briefing.read(tree.path("drill"));
  }

  public long seed() {
    return tree.path("seed").asLong();
  }

  public Score score() {
    return ScoreReader.read(tree.path("score").toString());
  }

  public List<String> explanation() {
    return tree.path("explanation").valueStream().map(JsonNode::asText).toList();
  }

  public List<ShellLine> path() {
    return readLines(tree.path("path"));
  }

  /** Empty if the drill has no reference responder, or its commands are not stored. */
  public List<ShellLine> reference() {
    return readLines(tree.path("reference"));
  }

  public String json() {
    return tree.toString();
  }

  /** Writes a shell line in the JSON format of the HTTP API. */
  public static void writeLine(JsonObject json, ShellLine typed) {
    json.putSeconds("at", typed.atNanos()).put("who", typed.who()).put("line", typed.line());
  }

  /** Reads an array of what {@link #writeLine} writes. */
  public static List<ShellLine> readLines(JsonNode lines) {
    return lines.valueStream().map(StoredDebrief::readLine).toList();
  }

  private static ShellLine readLine(JsonNode json) {
    return new ShellLine(
        Math.round(json.path("at").asDouble() * 1e9),
        json.path("who").asText(),
        json.path("line").asText());
  }

  private static ObjectNode treeOf(JsonObject.Fields fields) {
    return (ObjectNode) JsonText.tree(fields);
  }

  private StoredDebrief edited(Consumer<ObjectNode> edit) {
    ObjectNode copy = tree.deepCopy();
    edit.accept(copy);
    return new StoredDebrief(copy);
  }
}
