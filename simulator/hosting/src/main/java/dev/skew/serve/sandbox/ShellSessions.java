package dev.skew.serve.sandbox;

import dev.skew.rehearse.shell.interpreter.Shell;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The loaded shell sessions of a run. One that is not loaded is restored from the journal. */
public final class ShellSessions {

  private final Map<ShellSessionId, ShellSessionState> loaded =
      new LinkedHashMap<>(16, 0.75f, true);
  private final Function<Supplier<ResponderActivity>, Shell> factory;
  private ResponderActivity activity = ResponderActivity.NONE;

  ShellSessions(Function<Supplier<ResponderActivity>, Shell> factory) {
    this.factory = factory;
  }

  /** Updates the silences that shells see. */
  public void update(ResponderActivity current) {
    activity = current;
  }

  /** The activity as of the latest request to a shell. */
  public ResponderActivity activity() {
    return activity;
  }

  /**
   * A session, created on first use.
   *
   * @param id null for a session of one line, which is not kept
   * @param setUp applied to a new shell
   */
  public ShellSessionState open(
      @Nullable ShellSessionId id, ResponderActivity current, Consumer<Shell> setUp) {
    update(current);
    ShellSessionState session = loaded.get(id);
    if (session != null) {
      return session;
    }
    session = new ShellSessionState(this, id, factory.apply(() -> activity));
    setUp.accept(session.shell());
    if (id != null) {
      session.restore(current.shells().entriesOf(id), current.shells().expired().contains(id));
      loaded.put(id, session);
    }
    if (loaded.size() > StoredShells.MAX_SESSIONS) {
      loaded.remove(loaded.keySet().iterator().next());
    }
    return session;
  }

  /** False if a session was unloaded, erased, or opened before the run was last loaded. */
  public boolean contains(ShellSessionState session) {
    return equals(session.owner) && (session.id == null || session.equals(loaded.get(session.id)));
  }

  boolean erase(Predicate<ShellSessionId> isErased) {

    return loaded.keySet().removeIf(isErased);
  }
}
