package dev.skew.system.postgres.psql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ScriptTest {

  @Test
  void splitsOnlyAtSemicolonsOutsideQuotesCommentsAndParentheses() {
    String text =
        "-- a;\nSELECT ';''', \"a;\", E'\\';' /* ; /* ; */ */,\n$x$;$x$ (;);\nSELECT 2 \\gx\n\\echo 'a\\b' \\x";

    assertThat(Script.split(text))
        .extracting(
            item ->
                item.kind()
                    + " "
                    + item.line()
                    + " "
                    + item.text().lines().findFirst().orElseThrow())
        .containsExactly(
            "STATEMENT 3 SELECT ';''', \"a;\", E'\\';' /* ; /* ; */ */,",
            "FRAGMENT 4 SELECT 2",
            "COMMAND 4 \\gx",
            "COMMAND 5 \\echo 'a\\b'",
            "COMMAND 5 \\x");
  }

  @Test
  void substitutesVariablesButNotCastsOrStrings() {
    assertThat(Script.interpolate(":a :'a' :\"a\" x::a ':a' :b", Map.of("a", "it's")))
        .isEqualTo("it's 'it''s' \"it's\" x::a ':a' :b");
  }

  @Test
  void refusesUnterminatedAndOverlongStatements() {
    assertThatThrownBy(() -> new Statement("SELECT 'a"))
        .hasMessage("ERROR:  unterminated quoted string at or near \"'a\"");
    assertThatThrownBy(() -> new Statement("SELECT " + "1,".repeat(20_000)))
        .hasMessageContaining("limited to 20000 characters");
  }
}
