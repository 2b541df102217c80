package dev.skew.incidents.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.testkit.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlackTest {

  private static final Map<String, String> EXPORT =
      Map.of(
          "users.json",
          "[{'id': 'U1', 'name': 'ada', 'profile': {'real_name': 'Ada L'}}]",
          "channels.json",
          "[{'id': 'C1', 'name': 'ops'}]",
          "integration_logs.json",
          "[{'date': '1'}]",
          "ops/2024-03-04.json",
          "[{'type': 'message', 'subtype': 'channel_join', 'ts': '1709500000.1'}]",
          "ops/2024-03-05.json",
          """
          [{'type': 'message', 'user': 'U1', 'ts': '1709649120.1', 'text': 'wrong'},
           {'type': 'message', 'user': 'U1', 'ts': '1709649130.1', 'text': 'secret'}]""",
          "ops/2024-03-06.json",
          """
          [{'type': 'message', 'subtype': 'message_changed', 'user': 'U1', 'ts': '1709700000.1', 'original_ts': '1709649120.1', 'text': '<@U1> is in <#C1>'},
           {'type': 'message', 'subtype': 'message_deleted', 'ts': '1709700001.1', 'deleted_ts': '1709649130.1'}]""",
          "random/2024-03-05.json",
          "[{'type': 'message', 'user': 'U2', 'ts': '1709649120.1', 'text': 'lunch'}]");

  @ParameterizedTest
  @CsvSource({"rich-text, 2", "fallback-and-blocks, 2", "edited, 2", "quoted-again, 3"})
  void theCrashIsReadOnce(String name, int count) throws Exception {
    Path path = Checkout.testResource("timelines/slack-" + name + ".json");

    List<Row> rows =
        read(TimelineFile.decodeAll("a", Files.readAllBytes(path), null)).get(0).rows();

    assertThat(rows)
        .hasSize(count)
        .filteredOn(row -> row.message().contains("crash"))
        .extracting(Row::datetime, Row::message)
        .containsExactly(tuple(Instant.ofEpochSecond(1709649120, 100_000), "etcd-1 crashed"));
  }

  @Test
  void blocksAndAttachmentsGiveTheirText() throws BadFileException {
    String message =
        """
        [{'type': 'message', 'ts': '1709649120.1', 'text': 'New alert', 'blocks': [
          {'type': 'header', 'text': {'type': 'plain_text', 'text': 'Errors'}},
          {'type': 'section', 'fields': [{'type': 'mrkdwn', 'text': 'rate &gt; 5'}]},
          {'type': 'context', 'elements': [{'type': 'image', 'alt_text': 'x'}, {'type': 'mrkdwn', 'text': 'prod'}]},
          {'type': 'actions', 'elements': [{'type': 'button', 'text': {'text': 'Resolve'}}]},
          {'type': 'rich_text', 'elements': [{'type': 'rich_text_list', 'elements': [{'type': 'rich_text_section',
            'elements': [{'type': 'broadcast', 'range': 'here'}, {'type': 'text', 'text': ' a <b>'}]}]}]}],
          'attachments': [{'title': 'Host', 'fields': [{'title': 'Name', 'value': 'db-1'}]}, {'from_url': 'u', 'title': 'Old outage'}]}]""";

    assertThat(read(List.of(new TimelineFile("a", message.replace('\'', '"')))).get(0).rows())
        .extracting(Row::message)
        .containsExactly("Errors; rate > 5; prod; @here a <b>; Host; Name: db-1");
  }

  @Test
  void eachChannelOfAnExportIsAnIncident(@TempDir Path directory) throws Exception {
    for (var file : EXPORT.entrySet()) {
      Path path = directory.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue().replace('\'', '"'));
    }

    for (var files :
        List.of(
            TimelineFile.decodeAll("a.zip", zip(EXPORT), null),
            SlackExport.read(directory, null))) {
      assertThat(read(files))
          .flatExtracting(Timeline::rows)
          .extracting(Row::incident, Row::actor, Row::message)
          .containsExactly(
              tuple("ops", "Ada L", "@Ada L is in #ops"), tuple("random", "U2", "lunch"));
    }
    assertThat(read(TimelineFile.decodeAll("a.zip", zip(EXPORT), "random")))
        .extracting(Timeline::incident)
        .containsExactly("random");
    assertThatThrownBy(() -> TimelineFile.decodeAll("a.zip", zip(EXPORT), "op"))
        .hasMessageContaining("--incident: ops, random");
  }

  @ParameterizedTest
  @CsvSource({"2000000000, expands to more than 64 MiB", "1, larger than its stated size"})
  void anEntryIsNotExpandedPastTheLimitOrItsStatedSize(int size, String message)
      throws IOException {
    ByteBuffer zip =
        ByteBuffer.wrap(zip(Map.of("ops/2024-03-05.json", "[] "))).order(ByteOrder.LITTLE_ENDIAN);
    int directory = zip.getInt(zip.limit() - 6);
    zip.putInt(directory + 24, size);

    assertThatThrownBy(() -> TimelineFile.decodeAll("a.zip", zip.array(), null))
        .hasMessageContaining(message);
  }

  @Test
  void otherArchivesAreRejected() throws IOException {
    byte[] sheet = zip(Map.of("xl/workbook.xml", "<a/>"));

    assertThatThrownBy(() -> TimelineFile.decodeAll("a.xlsx", sheet, null))
        .hasMessageContaining("as CSV");
    assertThatThrownBy(() -> TimelineFile.decodeAll("a.zip", Arrays.copyOf(sheet, 40), null))
        .hasMessageContaining("download it again");
  }

  private static byte[] zip(Map<String, String> files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (var file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue().replace('\'', '"').getBytes(UTF_8));
      }
    }
    return bytes.toByteArray();
  }

  private static List<Timeline> read(List<TimelineFile> files) throws BadFileException {
    return TimelineReader.read(
            files, new TimelineReader.Options(null, null, Instant.parse("2026-01-01T00:00:00Z")))
        .incidents();
  }
}
