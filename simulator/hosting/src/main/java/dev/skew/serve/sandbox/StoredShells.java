package dev.skew.serve.sandbox;

import dev.skew.rehearse.runbook.TypedText;
import dev.skew.rehearse.shell.SavedSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored shell sessions of a sandbox.
 *
 * @param sessions the least recently changed one first
 * @param expired the sessions that were removed to make room, so that their users can be told
 * @param typed the runbook conditions that lines have met
 */
public record StoredShells(
    List<Session> sessions, List<ShellSessionId> expired, List<TypedText> typed) {

  static final int MAX_SESSIONS = 100;
  static final int MAX_SESSION_SIZE = 1_000_000;

  /** Half of a cluster frame, which must hold the export of a person's sessions and actions. */
  static final int MAX_TOTAL_SIZE = 2_000_000;

  private static final int MAX_EXPIRED = 1_000;

  static final StoredShells NONE = new StoredShells(List.of(), List.of(), List.of());

  /** A session with the entries of a {@link SavedSession}. */
  public record Session(ShellSessionId id, Map<String, List<String>> entries) {}

  /**
   * The difference between two states of a session.
   *
   * @param appended like {@code set}, but the first field continues the stored one
   * @param evicted other sessions that no longer fit
   */
  record Change(
      ShellSessionId id,
      Map<String, List<String>> set,
      Map<String, List<String>> appended,
      List<String> removed,
      List<ShellSessionId> evicted) {}

  Map<String, List<String>> entriesOf(ShellSessionId id) {
    return sessions.stream()
        .filter(each -> each.id().equals(id))
        .findFirst()
        .map(Session::entries)
        .orElse(Map.of());
  }

  /** Whether storing these would change nothing. */
  public boolean contains(@Nullable Session session, List<TypedText> texts) {
    return (session == null || sessions.contains(session)) && missing(texts).isEmpty();
  }

  private List<TypedText> missing(List<TypedText> texts) {
    Set<TypedText> known = Set.copyOf(typed);
    return texts.stream().filter(each -> !known.contains(each)).toList();
  }

  SandboxEvent.ShellChanged eventOf(SandboxProtocol.SaveShell command) {
    Session session = command.session();
    return new SandboxEvent.ShellChanged(
        command.atNanos(), session == null ? null : changeTo(session), missing(command.typed()));
  }

  private Change changeTo(Session session) {
    Map<String, List<String>> before = entriesOf(session.id());
    Map<String, List<String>> set = new TreeMap<>();
    Map<String, List<String>> appended = new TreeMap<>();
    session
        .entries()
        .forEach(
            (key, fields) -> {
              List<String> old = before.get(key);
              if (old == null || !fields.get(0).startsWith(old.get(0))) {
                set.put(key, fields);
              } else if (!fields.equals(old)) {
                appended.put(key, withFirst(fields, fields.get(0).substring(old.get(0).length())));
              }
            });
    List<String> removed =
        before.keySet().stream().filter(key -> !session.entries().containsKey(key)).toList();
    return new Change(session.id(), set, appended, removed, evictedBy(session));
  }

  private List<ShellSessionId> evictedBy(Session session) {
    List<Session> others = without(session.id()::equals).sessions();
    List<ShellSessionId> evicted = new ArrayList<>();
    long size = SavedSession.sizeOf(session.entries());
    for (int age = 1; age <= others.size(); age++) {
      Session other = others.get(others.size() - age);
      long more = SavedSession.sizeOf(other.entries());
      if (age >= MAX_SESSIONS || size + more > MAX_TOTAL_SIZE) {
        evicted.add(other.id());
      } else {
        size += more;
      }
    }
    return evicted;
  }

  StoredShells with(SandboxEvent.ShellChanged event) {
    Change change = event.change();
    StoredShells changed = change == null ? this : with(change);
    return new StoredShells(changed.sessions, changed.expired, concat(typed, event.typed()));
  }

  private StoredShells with(Change change) {
    Map<String, List<String>> entries = new TreeMap<>(entriesOf(change.id()));
    change.removed().forEach(entries::remove);
    entries.putAll(change.set());
    change
        .appended()
        .forEach(
            (key, fields) ->
                entries.merge(
                    key, fields, (old, more) -> withFirst(more, old.get(0) + more.get(0))));
    StoredShells rest = without(id -> id.equals(change.id()) || change.evicted().contains(id));
    List<ShellSessionId> gone = concat(rest.expired, change.evicted());
    return new StoredShells(
        concat(rest.sessions, List.of(new Session(change.id(), entries))),
        gone.stream().skip(Math.max(0, gone.size() - MAX_EXPIRED)).toList(),
        typed);
  }

  StoredShells without(Predicate<ShellSessionId> isRemoved) {
    return new StoredShells(
        sessions.stream().filter(each -> !isRemoved.test(each.id())).toList(),
        expired.stream().filter(isRemoved.negate()).toList(),
        typed);
  }

  private static List<String> withFirst(List<String> fields, String first) {
    return concat(List.of(first), fields.subList(1, fields.size()));
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
