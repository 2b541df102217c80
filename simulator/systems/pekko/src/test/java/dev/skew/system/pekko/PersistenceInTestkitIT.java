package dev.skew.system.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.pekko.VirtualProbe;
import dev.skew.kernel.pekko.VirtualTimeExtension;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The testkit for single actors has no Pekko Persistence of its own, so its test is here. */
class PersistenceInTestkitIT {

  @RegisterExtension final VirtualTimeExtension time = VirtualTimeExtension.withSeed(1);

  @Test
  void anEventIsPersistedAndRecoveredInVirtualTime() {
    VirtualProbe<String> listener = time.probe("listener");

    time.spawn(new Note(listener.ref()), "first").tell("x");
    time.runFor(Duration.ofMinutes(1));
    time.spawn(new Note(listener.ref()), "second").tell("y");
    time.runFor(Duration.ofMinutes(1));

    assertThat(listener.received())
        .extracting(VirtualProbe.Received::message)
        .containsExactly("x", "xy");
  }

  private static final class Note extends EventSourcedBehavior<String, String, String> {

    private final ActorRef<String> listener;

    Note(ActorRef<String> listener) {
      super(PersistenceId.of("note", "1"));
      this.listener = listener;
    }

    @Override
    public String journalPluginId() {
      return "pekko.persistence.journal.inmem";
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (text, added) -> Effect().persist(added).thenReply(listener, now -> now);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (text, added) -> text + added;
    }
  }
}
