package dev.skew.serve.cli.drill;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.training.progress.Notice;
import dev.skew.training.room.ChannelEntry;
import dev.skew.training.room.Room;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Follows the incident channel of a drill on a server, for a terminal. */
final class ChannelWatch {

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final RemoteSandbox sandbox;
  private final Set<String> seen = new HashSet<>();
  private String cursor = "";
  private long dueNanos = System.nanoTime();

  ChannelWatch(RemoteSandbox sandbox) {
    this.sandbox = sandbox;
  }

  /**
   * What others have said since the previous call. A server of an earlier release has no channel.
   */
  synchronized List<Notice> take() {
    if (System.nanoTime() - dueNanos < 0) {
      return List.of();
    }
    dueNanos = System.nanoTime() + INTERVAL.toNanos();
    String path = cursor.isEmpty() ? "/drill/channel" : "/drill/channel?after=" + cursor;
    JsonNode channel = JsonText.parse(sandbox.textIfPresent(path).orElse("{}"));
    cursor = channel.path("cursor").asText();
    String self = channel.path("you").asText();
    boolean isAlone = channel.path("participants").isEmpty();
    List<Notice> news = new ArrayList<>();
    for (JsonNode each : channel.path("messages")) {
      ChannelEntry entry = ChannelEntry.read(each);
      boolean isOwn =
          entry.kind() != ChannelEntry.Kind.STAKEHOLDER
              && (entry.who().equals(self) || (isAlone && !entry.who().equals(Room.TRAINER)));
      if (seen.add(entry.id()) && !isOwn) {
        news.add(new Notice(entry.atNanos(), Notice.Kind.MESSAGE, entry.words()));
      }
    }
    return news;
  }
}
