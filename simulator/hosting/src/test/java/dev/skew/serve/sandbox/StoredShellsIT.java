package dev.skew.serve.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.shell.Shells;
import dev.skew.rehearse.shell.session.SingleUserShell;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoredShellsIT {

  private StoredShells shells = StoredShells.NONE;

  private static ShellSessionId id(int number) {
    return new ShellSessionId(false, "", "s" + number);
  }

  private StoredShells.Change save(int session, Map<String, List<String>> entries) {
    SandboxEvent.ShellChanged event =
        shells.eventOf(
            new SandboxProtocol.SaveShell(
                0,
                new StoredShells.Session(id(session), entries),
                List.of(),
                TestInbox.<StatusReply<ResponderActivity>>create().getRef()));
    shells = shells.with(event);
    assertThat(shells.entriesOf(id(session))).isEqualTo(entries);
    return Objects.requireNonNull(event.change());
  }

  @Test
  void storesOnlyChanges() {
    save(0, Map.of("same", List.of("x"), "log", List.of("one", "1"), "old", List.of("")));

    assertThat(save(0, Map.of("same", List.of("x"), "log", List.of("one two", "2"))))
        .isEqualTo(
            new StoredShells.Change(
                id(0), Map.of(), Map.of("log", List.of(" two", "2")), List.of("old"), List.of()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "\"", "\n", "\u0001", "€", "😀"})
  void sessionsFitTheLimitAsJson(String character) {
    for (int session = 0; session < 15; session++) {
      save(session, Map.of("file f", List.of(character.repeat(150_000))));
    }

    String json =
        JsonText.of(shells.sessions().stream().map(StoredShells.Session::entries).toList());
    assertThat(json.getBytes(StandardCharsets.UTF_8).length)
        .isBetween(StoredShells.MAX_TOTAL_SIZE / 2, StoredShells.MAX_TOTAL_SIZE);
  }

  @ParameterizedTest
  @CsvSource({"100, 1", "2, 900000"})
  void evictsTheOldestSessionAndSaysSo(int fitting, int size) {
    for (int session = 0; session <= fitting; session++) {
      save(session, Map.of("history 1", List.of("x".repeat(size))));
    }

    assertThat(shells.sessions()).hasSize(fitting);
    try (SingleUserShell user = Shells.open()) {
      ShellSessionState evicted =
          new ShellSessions(activity -> user.shell())
              .open(id(0), ResponderActivity.NONE.with(shells), shell -> {});
      assertThat(evicted.takeNotes().err()).contains("this session is new");
    }
  }
}
