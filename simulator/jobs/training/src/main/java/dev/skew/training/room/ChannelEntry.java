package dev.skew.training.room;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.drill.Claim;
import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.Hints;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.drill.StakeholderMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * One line of the incident channel, as every participant sees it.
 *
 * @param id equal in every reading, so that a terminal prints it once
 */
public record ChannelEntry(String id, long atNanos, Kind kind, String who, String text) {

  public enum Kind implements Keyword {
    CHAT,
    HINT,
    STAKEHOLDER,
    JOINED,
    ROLE,
    UPDATE,
    CLAIM
  }

  /** The channel so far, oldest first. It does not tell whether a claim is correct. */
  public static List<ChannelEntry> all(
      Room room, DrillLog log, List<Hints.Hint> hints, List<StakeholderMessage> scripted) {
    List<ChannelEntry> all = new ArrayList<>();
    for (StakeholderMessage each : scripted) {
      all.add(
          new ChannelEntry(
              "script-" + each.id(), each.atNanos(), Kind.STAKEHOLDER, each.from(), each.text()));
    }

    for (int i = 0; i < hints.size(); i++) {
      DrillLog.HintRequest request = hints.get(i).request();
      if (hints.get(i).level() > 0) {
        all.add(
            new ChannelEntry(
                "hint-" + i, request.atNanos(), Kind.HINT, request.who(), hints.get(i).text()));
      }
    }
    for (int i = 0; i < log.claims().size(); i++) {
      Claim claim = log.claims().get(i);
      all.add(
          new ChannelEntry("claim-" + i, claim.atNanos(), Kind.CLAIM, claim.who(), claim.words()));
    }
    for (int i = 0; i < log.remarks().size(); i++) {
      Remark remark = log.remarks().get(i);
      if (remark.kind() == Remark.Kind.STATUS_UPDATE) {
        all.add(
            new ChannelEntry(
                "update-" + i, remark.atNanos(), Kind.UPDATE, remark.who(), remark.words()));
      }
    }
    // While the clock is paused, all entries have one time. The conversation then comes last.
    room.messages().forEach(each -> all.add(of(each)));
    all.sort(Comparator.comparingLong(ChannelEntry::atNanos));
    return all;
  }

  private static ChannelEntry of(Message message) {
    Kind kind =
        switch (message.kind()) {
          case CHAT -> Kind.CHAT;
          case HINT -> Kind.HINT;
          case STAKEHOLDER -> Kind.STAKEHOLDER;
          case JOINED -> Kind.JOINED;
          case ROLE_GIVEN, ROLE_RELEASED, FINISHED, FINISH_CANCELED -> Kind.ROLE;
        };
    return new ChannelEntry(
        message.id(), message.atNanos(), kind, message.speaker(), message.words());
  }

  /** Reads what {@link #writeTo} writes. */
  public static ChannelEntry read(JsonNode json) {
    return new ChannelEntry(
        json.path("id").asText(),
        Math.round(json.path("at").asDouble() * SimTime.SECOND),
        Kind.valueOf(json.path("kind").asText().toUpperCase(Locale.ROOT)),
        json.path("who").asText(),
        json.path("text").asText());
  }

  public void writeTo(JsonObject json) {
    json.put("id", id)
        .putSeconds("at", atNanos)
        .put("kind", kind.label())
        .put("who", who)
        .put("text", text);
  }

  /** The entry as a terminal shows it after the time. */
  public String words() {
    return switch (kind) {
      case JOINED, ROLE -> who + " " + text;
      case CHAT -> who + ": " + text;
      case HINT, STAKEHOLDER, UPDATE, CLAIM -> "%s (%s): %s".formatted(who, kind.label(), text);
    };
  }
}
