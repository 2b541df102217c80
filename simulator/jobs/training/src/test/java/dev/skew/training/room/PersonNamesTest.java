package dev.skew.training.room;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PersonNamesTest {

  @Test
  void caseUnicodeFormAndWhiteSpaceMakeNoDifference() {
    assertThat(
            List.of(
                "ZOË WEISS", "Zoe\u0308 Weiß", " Zoë \u00a0Weiß ", "Ｚoë Weiß\u3164", "ZOË WEİẞ"))
        .allMatch(each -> PersonNames.same(each, "Zoë Weiß"));
  }

  @Test
  void accentsAndPunctuationDo() {
    assertThat(List.of("Zoe Weiß", "Zoë-Weiß", "ZoëWeiß"))
        .noneMatch(each -> PersonNames.same(each, "Zoë Weiß"));
  }

  @Test
  void theGivenSpellingIsFoundFirst() {
    assertThat(PersonNames.find("ann", List.of("Ann", "ann"))).contains("ann");
    assertThat(PersonNames.find("ANN", List.of("bo", "Ann"))).contains("Ann");
  }
}
