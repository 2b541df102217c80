package dev.skew.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class RecordFactoryTest {

  private record Word(String text, int length) {
    Word {
      if (length == 0) {
        throw new IllegalArgumentException("must not be empty");
      }
    }
  }

  private final Function<String, Word> words =
      RecordFactory.of(Word.class, List.<Function<String, ?>>of(String::strip, String::length));

  @Test
  void componentsAreReadInOrder() {
    assertThat(words.apply(" a ")).isEqualTo(new Word("a", 3));
  }

  @Test
  void aRejectionByTheConstructorReachesTheCaller() {
    assertThatThrownBy(() -> words.apply(""))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("must not be empty");
  }

  @Test
  void aValueOfTheWrongTypeIsNotMistakenForARejection() {
    Function<String, Word> swapped =
        RecordFactory.of(Word.class, List.<Function<String, ?>>of(String::length, String::strip));

    assertThatThrownBy(() -> swapped.apply("a")).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void aMissingComponentFailsTheDeclaration() {
    assertThatThrownBy(
            () -> RecordFactory.of(Word.class, List.<Function<String, ?>>of(String::strip)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("one value per component");
  }

  @Test
  void anotherKindOfClassFailsTheDeclaration() {
    assertThatThrownBy(() -> RecordFactory.of(Object.class, List.of()))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("not a record");
  }
}
