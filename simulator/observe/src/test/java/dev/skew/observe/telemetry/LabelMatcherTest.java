package dev.skew.observe.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.skew.observe.telemetry.LabelMatcher.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class LabelMatcherTest {

  @Test
  void aRegularExpressionMatchesTheWholeValue() {
    LabelMatcher matcher = LabelMatcher.of(Kind.MATCH, "job", "etcd|store");

    assertThat(matcher.matches("etcd")).isTrue();
    assertThat(matcher.matches("etcd2")).isFalse();
    assertThat(matcher.matches("a store")).isFalse();
    assertThat(matcher).hasToString("job=~\"etcd|store\"");
  }

  @Test
  void plainAlternativesMatchAsTheirRegularExpressionDoes() {
    List<String> values =
        List.of("", "a", "A", "b", "ab", "a|b", "a-b", "a:b", "a\n", "é", "/a", "a b", " ");
    for (String expression :
        List.of("", "|", "a", "a|", "|a|a", "b|a", "a-b|a:b", "é", "a.|b", "/a|a b", "a| ")) {
      LabelMatcher match = LabelMatcher.of(Kind.MATCH, "job", expression);
      LabelMatcher noMatch = LabelMatcher.of(Kind.NO_MATCH, "job", expression);
      for (String value : values) {
        boolean expected = AnchoredRegex.compile(expression, true).matcher(value).find();

        assertThat(match.matches(value)).as("%s on %s", match, value).isEqualTo(expected);
        assertThat(noMatch.matches(value)).as("%s on %s", noMatch, value).isEqualTo(!expected);
      }
    }
  }

  @Test
  void listsAlternativesWithSlashesSpacesAndAnyLetters() {
    assertThat(listed(Kind.MATCH, "/var|/|/var")).containsExactly("/", "/var");
    assertThat(listed(Kind.MATCH, "idle in transaction|active"))
        .containsExactly("active", "idle in transaction");
    assertThat(listed(Kind.MATCH, "zürich|köln")).containsExactly("köln", "zürich");
    assertThat(listed(Kind.MATCH, "")).containsExactly("");
    assertThat(listed(Kind.EQUAL, "a.|b")).containsExactly("a.|b");
  }

  @Test
  void patternsAndNegationsListNoValues() {
    assertThat(listed(Kind.MATCH, "a.|b")).isEmpty();
    assertThat(listed(Kind.NO_MATCH, "a|b")).isEmpty();
    assertThat(listed(Kind.NOT_EQUAL, "a")).isEmpty();
  }

  private static List<String> listed(Kind kind, String expression) {
    return LabelMatcher.of(kind, "job", expression).listedValues();
  }

  @Test
  void anAbsentLabelHasTheEmptyValue() {
    assertThat(LabelMatcher.equal("job", "").matches(Labels.EMPTY)).isTrue();
    assertThat(LabelMatcher.of(Kind.NOT_EQUAL, "job", "a").matches(Labels.EMPTY)).isTrue();
    assertThat(LabelMatcher.of(Kind.NO_MATCH, "job", ".+").matches(Labels.EMPTY)).isTrue();
    assertThat(LabelMatcher.of(Kind.MATCH, "job", ".+").matches(Labels.EMPTY)).isFalse();
  }

  @Test
  void sinceVersionThreeADotMatchesANewline() {
    assertThat(LabelMatcher.of(Kind.MATCH, "text", "a.b", true).matches("a\nb")).isTrue();
    assertThat(LabelMatcher.of(Kind.MATCH, "text", "a.b", false).matches("a\nb")).isFalse();
  }

  @Test
  void reportsAnInvalidRegex() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> LabelMatcher.of(Kind.MATCH, "job", "a(b", false))
        .withMessage("error parsing regexp: missing closing ): `^(?:a(b)$`");
  }

  @Test
  void equalityDependsOnKindNameAndValue() {
    LabelMatcher matcher = LabelMatcher.of(Kind.MATCH, "job", "a.*");

    assertThat(matcher)
        .isEqualTo(LabelMatcher.of(Kind.MATCH, "job", "a.*"))
        .hasSameHashCodeAs(LabelMatcher.of(Kind.MATCH, "job", "a.*"))
        .isNotEqualTo(LabelMatcher.of(Kind.NO_MATCH, "job", "a.*"))
        .isNotEqualTo(LabelMatcher.of(Kind.MATCH, "job", "b.*"))
        .isNotEqualTo(LabelMatcher.of(Kind.MATCH, "team", "a.*"));
  }

  @Test
  void rejectsBackreferences() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> LabelMatcher.of(Kind.MATCH, "job", "(a)\\1"));
  }
}
