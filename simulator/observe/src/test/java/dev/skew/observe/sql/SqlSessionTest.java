package dev.skew.observe.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class SqlSessionTest {

  private static SqlSession open() throws SqlQueryException {
    return new SqlSession(
        "CREATE MACRO shout(text) AS upper(text); CREATE TABLE words AS SELECT %s AS word"
            .formatted(SqlSession.literal("it's")),
        SqlLimits.STANDARD);
  }

  @Test
  void runsAnAdaptedTreeOnItsDefinitions() throws SqlQueryException {
    try (SqlSession session = open()) {
      JsonNode tree = session.parse("SELECT shout(word) FROM words");
      ((ObjectNode) tree.at("/node/select_list/0")).put("alias", "loud");
      SqlAnswer answer = session.query(session.print(tree));
      assertThat(answer.columns().get(0).name()).isEqualTo("loud");
      assertThat(answer.rows()).containsExactly(List.of("IT'S"));
    }
  }

  @Test
  void isReadOnlyAndReportsTheDetailsOfErrors() throws SqlQueryException {
    try (SqlSession session = open()) {
      assertThrows(SqlQueryException.class, () -> session.query("DELETE FROM words"));
      assertThatThrownBy(() -> session.query("FROM read_text('pom.xml')"))
          .hasMessageContaining("access is disabled");
      SqlQueryException unknown =
          assertThrows(SqlQueryException.class, () -> session.query("SELECT nothing_ FROM words"));
      assertThat(unknown.detail("error_subtype")).isEqualTo("COLUMN_NOT_FOUND");
    }
  }
}
