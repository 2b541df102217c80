package dev.skew.serve.http.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.sandbox.StoredRoom;
import dev.skew.serve.sandbox.Withdrawals;
import dev.skew.training.room.Participant;
import dev.skew.training.room.Room;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthorTest {

  /** The account ann and the guest cy have joined. */
  private static final StoredRoom TEAM =
      new StoredRoom(
          new Room(
              List.of(new Participant("ann", List.of()), new Participant("cy", List.of())),
              List.of()),
          List.of(),
          List.of("cy"),
          new Withdrawals(0, false, List.of(), List.of()));

  @ParameterizedTest
  @CsvSource({
    "ON_CALL, '',      '', unnamed guest, false",
    "ON_CALL, '',      cy, cy,            true",
    "ON_CALL, ann,     '', ann,           true",
    "ON_CALL, ann,     cy, ann,           true",
    "ON_CALL, bo,      cy, bo,            false",
    "ON_CALL, Ann,     '', unnamed guest, false",
    "ON_CALL, cy,      '', unnamed guest, false",
    "ON_CALL, Cy,      cy, cy,            true",
    "ON_CALL, Trainer, '', unnamed guest, false",
    "TRAINER, '',      '', trainer,       false",
    "TRAINER, bo,      '', bo,            false",
    "TRAINER, cy,      '', trainer,       false"
  })
  void inAHostedDrillOnlyCredentialsDecide(
      CallerRole role, String account, String linkHolder, String name, boolean isParticipant) {
    Author author = Author.inHostedDrill(new Author.Credentials(role, account, linkHolder), TEAM);

    assertThat(author.nameOr(() -> "requested")).isEqualTo(name);
    assertThat(author.isParticipant()).isEqualTo(isParticipant);
  }

  @Test
  void elsewhereACallerWithoutANameChoosesOne() {
    assertThat(Author.named("").nameOr(() -> "requested")).isEqualTo("requested");
  }
}
