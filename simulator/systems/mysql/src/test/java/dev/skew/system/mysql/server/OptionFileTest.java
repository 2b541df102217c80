package dev.skew.system.mysql.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.node.ConfigFile;
import dev.skew.world.version.Version;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The values are those that mysqld 8.0.33 reads. */
class OptionFileTest {

  private static final Version VERSION = new Version(8, 0, 33);

  private final ConfigFile file = OptionFile.create(1, Map.of(), VERSION);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          max-connections = "20" # why          | {MAX_CONNECTIONS=20}
          max_connections=1K                    | {MAX_CONNECTIONS=1024}
          max_connections=+020                  | {MAX_CONNECTIONS=20}
          long_query_time=2.0                   | {LONG_QUERY_TIME=2}
          read_only                             | {READ_ONLY=1}
          read_only=True                        | {READ_ONLY=1}
          read_only=yes                         | {READ_ONLY=0}
          enable-read-only                      | {READ_ONLY=1}
          loose-skip-super-read-only            | {SUPER_READ_ONLY=0}
          skip-super-read-only=0                | {SUPER_READ_ONLY=1}
          [MYSQLD ] why\\nread_only             | {READ_ONLY=1}
          [ mysqld]\\nread_only                 | {}
          [mysqld-8.0]\\nread_only              | {READ_ONLY=1}
          [mysqld-8.4]\\nread_only              | {}
          ; why\\rread_only                     | {}
          server-id=01\\ngtid_mode=3            | {}
          enforce_gtid_consistency=true         | {}
          """)
  void readsAnOptionAsTheServerDoes(String lines, String variables) {
    String text = file.text() + lines.translateEscapes();

    assertThat(file.unsupported(text)).isEmpty();
    assertThat(OptionFile.variables(text, VERSION)).hasToString(variables);
  }

  @ParameterizedTest
  @CsvSource({
    "MAX_CONNECTIONS=20, cannot set MAX_CONNECTIONS",
    "max_connections=`20`, cannot set max_connections",
    "max_connections, cannot set max_connections",
    "[mysqld, closing bracket"
  })
  void rejectsOptionsThatPreventStartup(String line, String error) {
    assertThat(file.unsupported(file.text() + line).orElseThrow()).contains(error);
  }
}
