package dev.skew.serve.people;

import dev.skew.kernel.text.JsonObject;
import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalCompaction;
import dev.skew.serve.sandbox.AttemptSettings;
import dev.skew.serve.sandbox.Directory;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.team.DebriefStore;
import dev.skew.serve.team.DebriefStore.Found;
import dev.skew.serve.team.Team;
import dev.skew.training.debrief.StoredDebrief;
import dev.skew.training.progress.Attempt;
import dev.skew.training.progress.Progress;
import dev.skew.training.room.PersonNames;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Exports and erases everything that is stored under a name, whether or not it has an account.
 *
 * @param blocking runs the compaction of the journal
 */
public record PersonalData(
    People people,
    Sandboxes sandboxes,
    Team team,
    DebriefStore debriefs,
    Database database,
    Executor blocking) {

  /**
   * What was erased.
   *
   * @param sandboxes the number of deleted sandboxes
   * @param anonymized the number of other sandboxes from which the name was removed
   */
  public record Erased(boolean hadAccount, int attempts, int sandboxes, int anonymized) {

    private Erased plus(Erased other) {
      return new Erased(
          hadAccount || other.hadAccount,
          attempts + other.attempts,
          sandboxes + other.sandboxes,
          anonymized + other.anonymized);
    }
  }

  private enum Change {
    NONE,
    ANONYMIZED,
    DELETED
  }

  public CompletionStage<JsonObject.Fields> export(String name) {
    return guestSpellings(name)
        .thenCompose(spellings -> Sandboxes.inTurn(spellings, this::exportSpelling))
        .thenCombine(
            exportSpelling(name),
            (others, own) ->
                json -> {
                  own.writeTo(json);
                  json.putObjects("otherSpellings", others, (out, each) -> each.writeTo(out));
                });
  }

  /** The other spellings of a name with which guests have joined game days. */
  private CompletionStage<List<String>> guestSpellings(String name) {
    return participants()
        .thenCombine(
            people.names(),
            (participants, accounts) ->
                participants.stream()
                    .filter(each -> PersonNames.same(each, name))
                    .filter(each -> !each.equals(name) && !accounts.contains(each))
                    .toList());
  }

  /** Everyone who has joined a stored game day, or has the result of one. */
  private CompletionStage<Set<String>> participants() {
    return inEachSandbox(entry -> sandboxes.summary(entry.id()))
        .thenCombine(
            team.trainees(),
            (summaries, trainees) -> {
              Set<String> names = new TreeSet<>();
              summaries.forEach(each -> names.addAll(each.participants()));
              trainees.stream()
                  .filter(each -> each.gameDays() > 0)
                  .forEach(each -> names.add(each.trainee()));
              return names;
            });
  }

  private CompletionStage<JsonObject.Fields> exportSpelling(String name) {
    CompletableFuture<Optional<Person>> account = people.get(name).toCompletableFuture();
    CompletableFuture<List<Attempt>> attempts = team.attempts(name).toCompletableFuture();
    CompletableFuture<Progress> progress = team.progress(name).toCompletableFuture();
    CompletableFuture<List<Found>> stored = debriefs.allOf(name).toCompletableFuture();
    return CompletableFuture.allOf(account, attempts, progress, stored)
        .thenCompose(read -> inEachSandbox(entry -> records(entry.id(), name)))
        .thenApply(
            records ->
                json -> {
                  json.put("name", name);
                  account.join().ifPresent(person -> person.writeTo(json.putObject("account")));
                  json.putObjects("attempts", attempts.join(), (out, each) -> each.writeTo(out));
                  json.putObjects(
                      "lessons", progress.join().lessons(), (out, each) -> each.writeTo(out));
                  json.putObjects("debriefs", stored.join(), (out, each) -> write(out, each, name));
                  JsonObject byId = json.putObject("sandboxes");
                  records.stream()
                      .filter(each -> !each.getValue().isEmpty())
                      .forEach(each -> byId.putRaw(each.getKey(), each.getValue()));
                });
  }

  /** The export of one person has neither the names nor the words of the others. */
  private static void write(JsonObject json, Found found, String name) {
    StoredDebrief own = found.debrief().without(found.everyoneBut(name));
    json.put("sandbox", found.id()).putRaw("entries", own.entriesOf(found.spellingsOf(name)));
    if (found.isResultOf(name)) {
      json.putRaw("debrief", own.json());
    }
  }

  private CompletionStage<Map.Entry<String, String>> records(String id, String name) {
    return sandboxes
        .<String>ask(id, replyTo -> new SandboxProtocol.ExportPerson(name, replyTo))
        .thenApply(json -> Map.entry(id, json));
  }

  /** Ends the person's access first. After a failure, another call completes the work. */
  public CompletionStage<Erased> erase(String name) {
    return people
        .delete(name)
        .thenCompose(hadAccount -> eraseRecords(name, hadAccount))
        .thenCompose(erased -> eraseGuestSpellings(name, erased))
        .thenCompose(
            erased ->
                sandboxes
                    .rewriteList()
                    .thenRunAsync(() -> JournalCompaction.run(database), blocking)
                    .thenApply(compacted -> erased));
  }

  private CompletionStage<Erased> eraseGuestSpellings(String name, Erased soFar) {
    return guestSpellings(name)
        .thenCompose(spellings -> Sandboxes.inTurn(spellings, each -> eraseRecords(each, false)))
        .thenApply(all -> all.stream().reduce(soFar, Erased::plus));
  }

  private CompletionStage<Erased> eraseRecords(String name, boolean hadAccount) {
    return inEachSandbox(entry -> eraseFrom(entry, name))
        .thenCompose(
            changes -> {
              int deleted = Collections.frequency(changes, Change.DELETED);
              int anonymized = Collections.frequency(changes, Change.ANONYMIZED);
              // A debrief that is being completed relies on coming after the sandboxes.
              return debriefs
                  .forget(name)
                  .thenCompose(count -> team.forget(name))
                  .thenApply(attempts -> new Erased(hadAccount, attempts, deleted, anonymized));
            });
  }

  private CompletionStage<Change> eraseFrom(Directory.Entry entry, String name) {
    return sandboxes
        .summary(entry.id())
        .thenCompose(
            summary -> {
              AttemptSettings training = summary.training();
              if (entry.isOwnedBy(name)
                  || summary.isLessonOf(name)
                  || (training != null && training.trainee().equals(name))) {
                return delete(entry.id(), summary, name).thenApply(id -> Change.DELETED);
              }
              return sandboxes
                  .<Boolean>ask(
                      entry.id(), replyTo -> new SandboxProtocol.ForgetPerson(name, replyTo))
                  .thenApply(isChanged -> isChanged ? Change.ANONYMIZED : Change.NONE);
            });
  }

  /** An unfinished attempt that the person started for someone else stays in that progress. */
  private CompletionStage<String> delete(String id, SandboxProtocol.Summary summary, String name) {
    return summary
        .abandonment(id)
        .filter(attempt -> !attempt.trainee().equals(name))
        .map(team::add)
        .orElse(CompletableFuture.completedStage(id))
        .thenCompose(recorded -> sandboxes.delete(id));
  }

  private <T> CompletionStage<List<T>> inEachSandbox(
      Function<Directory.Entry, CompletionStage<T>> action) {
    return sandboxes.list().thenCompose(entries -> Sandboxes.inTurn(entries, action));
  }
}
