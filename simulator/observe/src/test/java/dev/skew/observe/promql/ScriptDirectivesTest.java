package dev.skew.observe.promql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptDirectivesTest {
  @ParameterizedTest
  @CsvSource({
    "a[1m], range vector from 20s to 1m step 20s, 6 _ 8, ''",
    "a[1m], range vector from 20s to 1m step 20s, 6 _ 9, got [a 6@20000 8@60000]",
    "a[1m], range vector from 19s to 1m step 20s, 6 _ 8, got [a 6@20000 8@60000]",
    "a[1m], range vector from 20s to 20s step 20s, 6, got [a 6@20000 8@60000]",
    "a[1m], range vector from 20s to 1m step 20s, 6 _ 8 9, got [a 6@20000 8@60000]",
    "a[1m], range vector from 20s to 1m step 0, 6, step must be positive",
    "a[1m], range vector from x to 1m step 1s, 6, invalid directive",
    "a, range vector from 1m to 1m step 1s, 8, expected a range vector",
    "a, sunshine, 8, unknown directive 'expect sunshine'"
  })
  void aDirectiveAffectsOnlyItsOwnCase(
      String query, String directive, String values, String error) {
    String script =
        """
        load 20s
          a 5 6 _ 8

        eval instant at 1m %s
          expect %s
          a %s

        eval instant at 0 a
          a 5
        """
            .formatted(query, directive, values);

    PromqlScriptReport report = PromqlScript.read("a.test", script, Mode.V3).run();

    assertThat(report.evaluations()).isEqualTo(2);
    assertThat(report.failures())
        .hasSize(error.isEmpty() ? 0 : 1)
        .allSatisfy(failure -> assertThat(failure).startsWith("a.test:4: ").contains(error));
  }
}
