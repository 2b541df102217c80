package dev.skew.rehearse.scene;

import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Outcome;
import dev.skew.world.network.NetworkEvent.MessageDelivered;
import dev.skew.world.network.WireMessage;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds writes in the messages that machines have sent each other: who was sent a copy, who
 * acknowledged it, and from when on it was safe.
 */
public final class WriteReader {

  private static final long NEVER = -1;

  /** Whatever arrived from then on is known; what was sent before may have answers that are not. */
  private final long sinceNanos;

  private final List<SceneSource> sources = Plugins.of(SceneSource.class);

  private final Map<Call, Draft> stored = new LinkedHashMap<>();
  private final Map<NodeId, NavigableMap<Long, Draft>> logged = new TreeMap<>();
  private final Map<Wish, Call> wishes = new HashMap<>();
  private final Map<Call, Answer> answers = new HashMap<>();

  /** What one node asked of another; ids are the asker's. */
  private record Call(NodeId asker, NodeId asked, long id) {}

  /** A key that somebody wants a node to write. */
  private record Wish(NodeId node, String key) {}

  private record Answer(long sentNanos, boolean isOk) {}

  /** A write that is being put together. */
  private static final class Draft {

    private final String what;
    private final @Nullable Call cause;
    private final Map<NodeId, long[]> copies = new LinkedHashMap<>(); // sent, arrived, heard
    private long begunNanos = Long.MAX_VALUE;
    private long quorumNanos = NEVER;

    /**
     * @param cause the request that it answers, where that is known
     */
    Draft(String what, @Nullable Call cause) {
      this.what = what;
      this.cause = cause;
    }

    void send(NodeId to, long sentNanos, long arrivedNanos) {
      begunNanos = Math.min(begunNanos, sentNanos);
      copies.putIfAbsent(to, new long[] {sentNanos, arrivedNanos, NEVER});
    }

    void hear(NodeId from, long atNanos) {
      long[] copy = copies.get(from);
      if (copy != null && copy[2] == NEVER) {
        copy[2] = atNanos;
      }
    }

    void reachQuorum(long atNanos) {
      quorumNanos = quorumNanos == NEVER ? atNanos : Math.min(quorumNanos, atNanos);
    }

    WriteStory story(NodeId coordinator) {
      List<WriteStory.Copy> told = new ArrayList<>();
      copies.forEach(
          (to, copy) -> told.add(new WriteStory.Copy(to, copy[0], copy[1], optional(copy[2]))));
      return new WriteStory(coordinator, what, begunNanos, optional(quorumNanos), told);
    }

    private static OptionalLong optional(long nanos) {
      return nanos == NEVER ? OptionalLong.empty() : OptionalLong.of(nanos);
    }
  }

  /**
   * @param sinceNanos from when on no message is missing
   */
  WriteReader(long sinceNanos) {
    this.sinceNanos = sinceNanos;
  }

  /** Takes in a message; they come in the order of their arrival. */
  void read(MessageDelivered event, long atNanos) {
    WireMessage message = event.message();
    if (message instanceof ClientRequest request) {
      onRequest(event, request.id(), request);
    } else if (message instanceof ClientResponse response) {
      onResponse(event, response.id(), response);
    } else {
      sources.forEach(each -> each.readWrites(this, event, atNanos));
    }
  }

  /** A coordinator has sent a replica the copy of a write. */
  public void onCopySent(MessageDelivered event, long id, String key, long atNanos) {
    stored
        .computeIfAbsent(
            new Call(event.from(), event.from(), id),
            call -> new Draft(key, wishes.get(new Wish(event.from(), key))))
        .send(event.to(), event.sentNanos(), atNanos);
  }

  public void onCopyStored(MessageDelivered event, long id, long atNanos) {
    Draft draft = stored.get(new Call(event.to(), event.to(), id));
    if (draft != null) {
      draft.hear(event.from(), atNanos);
    }
  }

  /** A leader has sent the log entries with these indexes. */
  public void onEntriesSent(MessageDelivered event, long first, long last, long atNanos) {
    NavigableMap<Long, Draft> log = logOf(event.from());
    log.computeIfAbsent(last, index -> new Draft("entry " + index, null));
    log.subMap(first, true, last, true)
        .values()
        .forEach(draft -> draft.send(event.to(), event.sentNanos(), atNanos));
  }

  /** A leader tells everybody at once that it has committed something. */
  public void onCommitted(MessageDelivered event, long index) {
    logOf(event.from())
        .headMap(index, true)
        .values()
        .forEach(draft -> draft.reachQuorum(event.sentNanos()));
  }

  public void onEntriesStored(MessageDelivered event, long index, long atNanos) {
    logOf(event.to())
        .headMap(index, true)
        .values()
        .forEach(draft -> draft.hear(event.from(), atNanos));
  }

  private NavigableMap<Long, Draft> logOf(NodeId leader) {
    return logged.computeIfAbsent(leader, node -> new TreeMap<>());
  }

  public void onRequest(MessageDelivered event, long id, ClientRequest request) {
    Call call = new Call(event.from(), event.to(), id);
    if (request.operation().isWrite()) {
      wishes.put(new Wish(call.asked(), request.operation().keys().get(0)), call);
    }
  }

  public void onResponse(MessageDelivered event, long id, ClientResponse response) {
    answers.put(
        new Call(event.to(), event.from(), id),
        new Answer(event.sentNanos(), response.outcome() == Outcome.OK));
  }

  /** The latest write of each coordinator of which everything is known, if there is any. */
  List<WriteStory> latest() {
    Map<NodeId, WriteStory> found = new TreeMap<>();
    stored.forEach(
        (call, draft) -> {
          Answer answer = answers.get(draft.cause);
          if (answer != null) {
            if (answer.isOk()) {
              draft.reachQuorum(answer.sentNanos());
            }
            keep(found, draft.story(call.asker()));
          }
        });
    logged.forEach(
        (leader, log) ->
            log.values().stream()
                .filter(draft -> draft.quorumNanos != NEVER)
                .forEach(draft -> keep(found, draft.story(leader))));
    return List.copyOf(found.values());
  }

  private void keep(Map<NodeId, WriteStory> found, WriteStory story) {
    WriteStory best = found.get(story.coordinator());
    boolean isBetter =
        best == null
            || (story.isWhole() == best.isWhole()
                ? story.begunNanos() > best.begunNanos()
                : story.isWhole());
    if (story.begunNanos() >= sinceNanos && isBetter) {
      found.put(story.coordinator(), story);
    }
  }
}
