package dev.skew.serve.sandbox;

import dev.skew.serve.journal.UnreadableEntry;
import org.apache.pekko.persistence.typed.EventAdapter;
import org.apache.pekko.persistence.typed.EventSeq;
import org.apache.pekko.persistence.typed.SnapshotAdapter;

/** Lets recovery complete despite unreadable entries, so that the sandbox can still be deleted. */
final class JournalAdapters {

  private JournalAdapters() {}

  static final class Events extends EventAdapter<SandboxEvent, Object> {
    @Override
    public Object toJournal(SandboxEvent event) {
      return event;
    }

    @Override
    public String manifest(SandboxEvent event) {
      return "";
    }

    @Override
    public EventSeq<SandboxEvent> fromJournal(Object stored, String manifest) {
      return EventSeq.single(
          stored instanceof UnreadableEntry entry
              ? new SandboxEvent.Unreadable(entry.reason())
              : (SandboxEvent) stored);
    }
  }

  static final class Snapshots implements SnapshotAdapter<SandboxState> {
    @Override
    public Object toJournal(SandboxState state) {
      return state;
    }

    @Override
    public SandboxState fromJournal(Object stored) {
      return stored instanceof UnreadableEntry entry
          ? SandboxState.NONE.with(new SandboxEvent.Unreadable(entry.reason()))
          : (SandboxState) stored;
    }
  }
}
