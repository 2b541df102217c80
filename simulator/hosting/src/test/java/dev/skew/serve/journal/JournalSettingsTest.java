package dev.skew.serve.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JournalSettingsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "kind = file, folder = /var/lib/skew | /var/lib/skew/journal.db",
        "kind = postgresql, url = \"jdbc:postgresql://db/skew?ssl=true\", user = a, password = b"
            + "| postgresql://db:5432/skew",
        "kind = postgresql, url = \"jdbc:postgresql://a:1,b:2/skew\", user = a, password = b"
            + "| postgresql://a:1,b:2/skew"
      })
  void stringFormIsTheLocation(String section, String location) throws JournalException {
    assertThat(read(section)).hasToString(location);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "folder = /var/lib/skew | missing settings: skew.journal.kind",
        "kind = postgresql, user = a | missing settings: skew.journal.url, skew.journal.password",
        "kind = mysql | skew.journal.kind: must be file or postgresql, got \"mysql\"",
        "kind = postgresql, url = \"jdbc:mysql://a:b@c/d\", user = a, password = b"
            + "| skew.journal.url must have the form jdbc:postgresql://host:5432/database",
        "kind = file, folder = [a]| invalid configuration: String: 1: skew.journal.folder has type"
            + " LIST rather than STRING"
      })
  void invalidSectionIsExplained(String section, String message) {
    assertThatThrownBy(() -> read(section))
        .isInstanceOf(JournalException.class)
        .hasMessage(message);
  }

  @Test
  void unreachableServerIsReportedWithItsPort() throws JournalException, IOException {
    // Bound but not listening, so connections are refused.
    try (Socket reserved = new Socket()) {
      reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String location = "postgresql://127.0.0.1:" + reserved.getLocalPort() + "/skew";
      JournalSettings settings = JournalSettings.postgres("jdbc:" + location, "skew", "s3cret");

      assertThatThrownBy(() -> JournalSchema.prepare(settings))
          .isInstanceOf(JournalException.class)
          .hasMessage(
              location + ": cannot connect; check that PostgreSQL is running and reachable");
    }
  }

  private static JournalSettings read(String section) throws JournalException {
    return JournalSettings.from(ConfigFactory.parseString("skew.journal {" + section + "}"));
  }
}
