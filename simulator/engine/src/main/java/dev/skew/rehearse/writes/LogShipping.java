package dev.skew.rehearse.writes;

import dev.skew.rehearse.writes.WriteStep.Kind;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Relates messages that name only a position in a log to the writes that were copied up to it. */
public final class LogShipping {

  private final WriteSink sink;
  private final Map<Stream, List<Copy>> unconfirmed = new HashMap<>(); // never iterated
  private final Map<Stream, List<Copy>> uncommitted = new HashMap<>(); // never iterated

  /** Positions can be compared only within one epoch, such as a term or a session. */
  private record Stream(NodeId sender, NodeId receiver, long epoch) {}

  private record Copy(long position, Write write) {}

  public LogShipping(WriteSink sink) {
    this.sink = sink;
  }

  /** A message carries a write, which a confirmation of this position or a later one covers. */
  public void onCopy(Passage passage, long epoch, long position, Write write, String text) {
    sink.onPassage(write, passage, Kind.COPY, text);
    if (passage.hasArrived()) {
      Stream stream = new Stream(passage.from(), passage.to(), epoch);
      for (Map<Stream, List<Copy>> copies : List.of(unconfirmed, uncommitted)) {
        copies.computeIfAbsent(stream, absent -> new ArrayList<>()).add(new Copy(position, write));
      }
    }
  }

  /** A receiver confirms the log up to a position. */
  public void onConfirmation(Passage passage, long epoch, long position) {
    Stream stream = new Stream(passage.to(), passage.from(), epoch);
    for (Write write : take(unconfirmed, stream, position, passage)) {
      sink.onPassage(write, passage, Kind.CONFIRMATION, "confirms");
    }
  }

  /** A sender announces that its log is committed up to a position. */
  public void onCommitNotice(Passage passage, long epoch, long position) {
    Stream stream = new Stream(passage.from(), passage.to(), epoch);
    for (Write write : take(uncommitted, stream, position, passage)) {
      sink.onPassage(write, passage, Kind.COMMIT_NOTICE, "it is committed");
    }
  }

  /** The writes that a message covers. They keep waiting if it was dropped. */
  private static List<Write> take(
      Map<Stream, List<Copy>> waiting, Stream stream, long position, Passage passage) {
    List<Copy> copies = waiting.getOrDefault(stream, List.of());
    List<Write> covered =
        copies.stream().filter(each -> each.position() <= position).map(Copy::write).toList();
    if (passage.hasArrived() && !covered.isEmpty()) {
      copies.removeIf(each -> each.position() <= position);
    }
    return covered;
  }
}
