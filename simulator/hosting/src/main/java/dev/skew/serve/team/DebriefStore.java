package dev.skew.serve.team;

import dev.skew.serve.journal.Database;
import dev.skew.training.debrief.StoredDebrief;
import dev.skew.training.room.PersonNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * The debriefs of results, by the ID of their sandbox. They are rows of the journal's database and
 * no events, so that any server reads one, and none holds them in memory.
 *
 * @param blocking runs the statements
 */
public record DebriefStore(Database database, Executor blocking) {

  /** How often the replays of an interrupted debrief are started again. */
  private static final int MAX_RETRIES = 3;

  /**
   * Someone who can appear in a debrief.
   *
   * @param hasResult whether it is the debrief of one of their attempts
   * @param isWithdrawn whether the trainer has withdrawn their link to the drill
   */
  public record Member(String name, boolean hasResult, boolean isWithdrawn) {}

  /**
   * A stored debrief.
   *
   * @param isComplete whether it has the parts that take a replay
   */
  public record Found(String id, StoredDebrief debrief, boolean isComplete, List<Member> members) {

    /** A guest's result can have another spelling of the name with which they joined. */
    public boolean isClosedTo(String trainee) {
      return members.stream()
          .anyMatch(each -> each.isWithdrawn() && PersonNames.same(each.name(), trainee));
    }

    public boolean isResultOf(String person) {
      return members.stream().anyMatch(each -> each.hasResult() && each.name().equals(person));
    }

    /** The name, and its spellings in this drill that have no result of their own. */
    public List<String> spellingsOf(String person) {
      return members.stream()
          .filter(each -> each.name().equals(person) || !each.hasResult())
          .map(Member::name)
          .filter(each -> PersonNames.same(each, person))
          .toList();
    }

    public List<String> everyoneBut(String person) {
      List<String> own = spellingsOf(person);
      return members.stream().map(Member::name).filter(each -> !own.contains(each)).toList();
    }
  }

  /** Stores the first version of a debrief, unless there is one. */
  public CompletionStage<Boolean> add(String id, StoredDebrief debrief, List<Member> members) {
    return inTransaction(
        sql -> {
          String insert = "INSERT INTO debrief VALUES (?, FALSE, 0, 0, ?) ON CONFLICT DO NOTHING";
          boolean isNew = Database.update(sql, insert, id, debrief.bounded().json()) > 0;
          addMembers(sql, id, members);
          return isNew;
        });
  }

  /** The revision that {@link #complete} needs; empty if the debrief is complete or unknown. */
  public CompletionStage<Optional<Integer>> incompleteRevision(String id) {
    String select = "SELECT revision FROM debrief WHERE id = ? AND NOT complete";
    return connected(
        sql -> Database.query(sql, select, row -> row.getInt(1), id).stream().findFirst());
  }

  /**
   * Stores the final version, unless the debrief has changed since the revision was read. The new
   * version could otherwise bring back a person who was erased in the meantime.
   */
  public CompletionStage<Boolean> complete(
      String id, int revision, StoredDebrief debrief, List<Member> members) {
    String update =
        "UPDATE debrief SET complete = TRUE, revision = revision + 1, body = ?"
            + " WHERE id = ? AND revision = ?";
    return inTransaction(
        sql -> {
          boolean isStored =
              Database.update(sql, update, debrief.bounded().json(), id, revision) > 0;
          addMembers(sql, id, isStored ? members : List.of());
          return isStored;
        });
  }

  private static void addMembers(Connection sql, String id, List<Member> members)
      throws SQLException {
    for (Member each : members) {
      Database.update(
          sql,
          "INSERT INTO debrief_person VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
          id,
          each.name(),
          each.hasResult(),
          each.isWithdrawn());
    }
  }

  /** The incomplete debriefs that have not used up their retries. */
  public CompletionStage<List<String>> interrupted() {
    String select = "SELECT id FROM debrief WHERE NOT complete AND retries < ? ORDER BY id";
    return connected(sql -> Database.query(sql, select, row -> row.getString(1), MAX_RETRIES));
  }

  public CompletionStage<Integer> countRetry(String id) {
    String update = "UPDATE debrief SET retries = retries + 1 WHERE id = ?";
    return inTransaction(sql -> Database.update(sql, update, id));
  }

  /** Records whose links to a drill are withdrawn now. Does nothing if it has no debrief. */
  public CompletionStage<Integer> setWithdrawn(String id, Collection<String> participants) {
    String all = "UPDATE debrief_person SET withdrawn = ? WHERE debrief = ?";
    return inTransaction(
        sql -> {
          int members = Database.update(sql, all, false, id);
          for (String each : participants) {
            Database.update(sql, all + " AND person = ?", true, id, each);
          }
          return members;
        });
  }

  /** The IDs of all debriefs. It reads no body. */
  public CompletionStage<Set<String>> ids() {
    return connected(
        sql -> Set.copyOf(Database.query(sql, "SELECT id FROM debrief", row -> row.getString(1))));
  }

  /** Empty if there is none, or it is damaged. */
  public CompletionStage<Optional<Found>> get(String id) {
    return connected(sql -> find(sql, id));
  }

  /** The debriefs in which a person has a result or can appear. */
  public CompletionStage<List<Found>> allOf(String person) {
    return connected(
        sql -> {
          List<Found> all = new ArrayList<>();
          for (String id : idsOf(sql, person)) {
            find(sql, id).ifPresent(all::add);
          }
          return all;
        });
  }

  /**
   * Deletes the debriefs of which only this person has a result, and erases the person from the
   * others.
   *
   * @return the number of both
   */
  public CompletionStage<Integer> forget(String person) {
    return connected(
        sql -> {
          List<String> ids = idsOf(sql, person);
          sql.setAutoCommit(false);
          for (String id : ids) {
            forget(sql, id, person);
            sql.commit();
          }
          return ids.size();
        });
  }

  private static void forget(Connection sql, String id, String person) throws SQLException {
    // Writing first locks the row against another erasure, and against its completion.
    Database.update(sql, "UPDATE debrief SET revision = revision + 1 WHERE id = ?", id);
    Optional<Found> shared =
        find(sql, id).filter(it -> it.everyoneBut(person).stream().anyMatch(it::isResultOf));
    if (shared.isEmpty()) {
      Database.update(sql, "DELETE FROM debrief WHERE id = ?", id);
      return;
    }
    List<String> names = shared.get().spellingsOf(person);
    String body = shared.get().debrief().without(names).bounded().json();
    Database.update(sql, "UPDATE debrief SET body = ? WHERE id = ?", body, id);
    for (String each : names) {
      Database.update(sql, "DELETE FROM debrief_person WHERE debrief = ? AND person = ?", id, each);
    }
  }

  private static List<String> idsOf(Connection sql, String person) throws SQLException {
    String select = "SELECT debrief FROM debrief_person WHERE person = ? ORDER BY debrief";
    return Database.query(sql, select, row -> row.getString(1), person);
  }

  private static Optional<Found> find(Connection sql, String id) throws SQLException {
    List<Member> members =
        Database.query(
            sql,
            "SELECT person, has_result, withdrawn FROM debrief_person WHERE debrief = ? ORDER BY person",
            row -> new Member(row.getString(1), row.getBoolean(2), row.getBoolean(3)),
            id);
    List<Optional<Found>> rows =
        Database.query(
            sql,
            "SELECT complete, body FROM debrief WHERE id = ?",
            row -> {
              boolean isComplete = row.getBoolean(1);
              return StoredDebrief.read(row.getString(2))
                  .map(debrief -> new Found(id, debrief, isComplete, members));
            },
            id);
    return rows.stream().flatMap(Optional::stream).findFirst();
  }

  private <T> CompletionStage<T> connected(Database.SqlFunction<Connection, T> work) {
    return CompletableFuture.supplyAsync(() -> database.withConnection(work), blocking);
  }

  private <T> CompletionStage<T> inTransaction(Database.SqlFunction<Connection, T> work) {
    return connected(
        sql -> {
          sql.setAutoCommit(false);
          T result = work.apply(sql);
          sql.commit();
          return result;
        });
  }
}
