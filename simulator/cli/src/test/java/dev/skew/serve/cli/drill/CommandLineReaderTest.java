package dev.skew.serve.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.runs.input.BadInputException;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class CommandLineReaderTest {

  @Test
  void acceptsUnixAndWindowsLineEndings() throws Exception {
    CommandLineReader lines =
        new CommandLineReader(
            new ByteArrayInputStream("a\r\n\nb".getBytes(StandardCharsets.UTF_8)));

    assertThat(lines.next()).isEqualTo("a");
    assertThat(lines.next()).isEmpty();
    assertThat(lines.next()).isEqualTo("b");
    assertThat(lines.next()).isNull();
  }

  @Test
  void rejectsAnEndlessLine() {
    InputStream endless =
        new InputStream() {
          @Override
          public int read() {
            return 'a';
          }
        };

    assertThatThrownBy(() -> new CommandLineReader(endless).next())
        .isInstanceOf(BadInputException.class)
        .hasMessageContaining("line exceeds");
  }
}
