package dev.skew.rehearse.incident.impact;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PhraseMatcherTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          $down;           the site is offline;     {3} about 3
          fail* ~ HOST;    failure of one db-1;     {0, 3} about 0
          fail* ~ HOST;    failure of our own db-1; ''
          the? site;       the site;                {0, 1} about 0 and {1} about 1
          START down END;  down;                    {0} about 0
          START down;      site down;               ''
          lasted @SPAN;    it lasted 5 minutes;     {1, 2} about 2
          @ is down;       checkout is down;        {0, 1, 2} about 0
          """)
  void findsTheWordsAndTheValueOfAPhrase(String phrase, String text, String expected) {
    PhraseMatcher<String> matcher = new PhraseMatcher<>();
    matcher.define("$gone", List.of("offline|unreachable"));
    matcher.define("$down", List.of("down", "$gone"));
    matcher.add("meaning", phrase);

    assertThat(
            matcher.find(Word.split(text), position -> 2).stream()
                .map(found -> found.words() + " about " + found.value())
                .collect(Collectors.joining(" and ")))
        .isEqualTo(expected);
  }
}
