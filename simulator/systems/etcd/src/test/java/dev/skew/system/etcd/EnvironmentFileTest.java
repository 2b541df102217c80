package dev.skew.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class EnvironmentFileTest {

  /** The values are those that systemd 252 reads. */
  static Stream<Arguments> spellings() {
    return Stream.of(
        arguments(" A = a \r\n", "a"),
        arguments("A=a\\\nb", "ab"),
        arguments("A=\"a\\\nb\"", "ab"),
        arguments("A=\"a\nb\"", "a\nb"),
        arguments("A=\"a\" 'b'", "ab"),
        arguments("A=a\\ b", "a b"),
        arguments("A=\"a\\\"b\"", "a\"b"),
        arguments("A=\"a\\xb\"", "a\\xb"),
        arguments("A='a\\'", "a\\"),
        arguments("A=a\"b\"", "a\"b\""),
        arguments("A=a # c", "a # c"),
        arguments("A=\"a\" # c", "a# c"),
        arguments("A=\"a\n", "a\n"),
        arguments("junk\nA=a", "a"),
        arguments("export A=a", "old"),
        arguments("# c \\\nA=a", "old"));
  }

  @ParameterizedTest
  @MethodSource("spellings")
  void readsAValueAsSystemdDoes(String text, String value) {
    assertThat(EnvironmentFile.variables("A=old\n" + text)).containsExactly(entry("A", value));
  }

  @Test
  void replacesAllLinesOfAnAssignment() {
    assertThat(EnvironmentFile.with("A = \"a,\\\nB=b\"\n\n# A=$1\nC=c", "A", "new"))
        .isEqualTo("\n# A=$1\nC=c\nA=\"new\"\n");
  }

  @Test
  void readsALongValue() {
    String value = "a ".repeat(20_000) + "a";

    assertThat(EnvironmentFile.variables("A=" + value + "\nB=\"" + value + "\""))
        .containsExactly(entry("A", value), entry("B", value));
  }
}
