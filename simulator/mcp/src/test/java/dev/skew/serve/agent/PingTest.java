package dev.skew.serve.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Poll;
import dev.skew.training.PlaySelection;
import dev.skew.training.course.Course;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.exam.Exam;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class PingTest {

  private static final String START =
      """
      {"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"2025-11-25","capabilities":{},"clientInfo":{"name":"case","version":"1"}}}
      {"jsonrpc":"2.0","method":"notifications/initialized"}
      {"jsonrpc":"2.0","id":2,"method":"tools/call","params":{"name":"start_drill","arguments":{}}}
      """;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  private static String ping(String id) {
    return "{\"jsonrpc\":\"2.0\",\"id\":" + id + ",\"method\":\"ping\"}\n";
  }

  private static String pong(String id) {
    return "{\"jsonrpc\":\"2.0\",\"id\":" + id + ",\"result\":{}}\n";
  }

  private static InputStream input(String text) {
    return new ByteArrayInputStream(text.getBytes(UTF_8));
  }

  private boolean serve(String text) throws InterruptedException {
    CourseDrill drill = Course.standard().find("member-down").orElseThrow();
    Exam exam = new Exam(new PlaySelection(List.of(drill), List.of(1L)), List.of(), board -> {});
    try (AgentTools tools = new AgentTools(exam)) {
      return new ToolServer(tools).serve(input(text), out, "test");
    }
  }

  @Test
  void aPingBeforeTheHandshakeIsAnswered() throws InterruptedException {
    assertThat(serve(ping("0"))).isTrue();
    assertThat(out.toString(UTF_8)).isEqualTo(pong("0"));
  }

  @Test
  void aPingOvertakesTheCallsThatAreNotHandledYet() throws IOException {
    InputStream rest = PingFilter.start(input(START + ping("3") + ping("\"a\"")), out, 1000);

    Poll.until(() -> out.toString(UTF_8).equals(pong("3") + pong("\"a\"")));
    assertThat(new String(rest.readAllBytes(), UTF_8)).isEqualTo(START);
  }

  @Test
  void otherInputStillEndsTheConnection() throws InterruptedException {
    assertThat(serve("ping\n")).isFalse();
    assertThat(serve("a".repeat(2 << 20) + "\n")).isFalse();
    assertThat(out.toString(UTF_8)).isEmpty();
  }
}
