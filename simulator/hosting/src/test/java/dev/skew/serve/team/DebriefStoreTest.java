package dev.skew.serve.team;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalException;
import dev.skew.serve.journal.JournalSchema;
import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.team.DebriefStore.Member;
import dev.skew.training.debrief.StoredDebrief;
import dev.skew.training.progress.Briefing;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DebriefStoreTest {

  private static final String ID = "gameday";

  /** The guest ada has joined as ADA this time. */
  private static final List<Member> TEAM =
      List.of(
          new Member("ada", true, false),
          new Member("ADA", false, false),
          new Member("bo", true, false));

  private static final StoredDebrief PLAYED =
      StoredDebrief.of(
          Briefing.SURPRISE,
          7,
          "{\"medal\": \"gold\"}",
          List.of(),
          List.of(new ShellLine(0, "ADA", "alerts"), new ShellLine(0, "bo", "dashboard")));

  private DebriefStore store;

  @BeforeEach
  void storeADebrief(@TempDir Path directory) throws JournalException {
    JournalSettings journal = JournalSettings.file(directory);
    JournalSchema.prepare(journal);
    store = new DebriefStore(new Database(journal), Runnable::run);
    await(store.add(ID, PLAYED, TEAM));
  }

  @Test
  void aCompletionThatBeganBeforeAnErasureDoesNotBringThePersonBack() {
    int revision = await(store.incompleteRevision(ID)).orElseThrow();
    await(store.forget("ada"));

    boolean isStored = await(store.complete(ID, revision, PLAYED, TEAM));

    DebriefStore.Found found = await(store.get(ID)).orElseThrow();
    assertThat(isStored).isFalse();
    assertThat(found.debrief().path()).extracting(ShellLine::who).containsExactly("bo");
    assertThat(found.members()).extracting(Member::name).containsExactly("bo");
  }

  @Test
  void aDebriefIsDeletedWithItsLastResult() {
    await(store.forget("bo"));
    assertThat(await(store.ids())).containsExactly(ID);

    await(store.forget("ada"));

    assertThat(await(store.ids())).isEmpty();
    assertThat(await(store.allOf("ADA"))).isEmpty();
  }

  @Test
  void aWithdrawalClosesItToEverySpellingUntilItIsUndone() {
    await(store.setWithdrawn(ID, List.of("ADA")));
    assertThat(await(store.get(ID)).orElseThrow())
        .matches(found -> found.isClosedTo("ada") && !found.isClosedTo("bo"));

    await(store.setWithdrawn(ID, List.of()));

    assertThat(await(store.get(ID)).orElseThrow().isClosedTo("ada")).isFalse();
  }

  @Test
  void replaysThatKeepFailingAreGivenUp() {
    for (int i = 0; i < 3; i++) {
      assertThat(await(store.interrupted())).containsExactly(ID);
      await(store.countRetry(ID));
    }

    assertThat(await(store.interrupted())).isEmpty();
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
