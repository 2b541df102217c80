package dev.skew.serve.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.agent.author.AuthorTools;
import dev.skew.testkit.Poll;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class ToolServerTest {

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  /** A simulation reads the clock as long as it runs. */
  private final AtomicInteger clockReadings = new AtomicInteger();

  private static String session(String name) {
    return BundledText.read(ToolServerTest.class, name + ".jsonl");
  }

  private static String ping(String id) {
    return "{\"jsonrpc\":\"2.0\",\"id\":" + id + ",\"method\":\"ping\"}\n";
  }

  private static String pong(String id) {
    return "{\"jsonrpc\":\"2.0\",\"id\":" + id + ",\"result\":{}}\n";
  }

  /** A line of the session in which a long run is canceled. */
  private static String cancelLine(int index) {
    return session("cancel").lines().toList().get(index) + "\n";
  }

  private static InputStream input(String text) {
    return new ByteArrayInputStream(text.getBytes(UTF_8));
  }

  /** Input whose second part arrives once a condition holds. */
  private static InputStream input(String first, BooleanSupplier condition, String second) {
    InputStream late =
        new ByteArrayInputStream(second.getBytes(UTF_8)) {
          @Override
          public synchronized int read(byte[] bytes, int offset, int length) {
            Poll.until(condition::getAsBoolean);
            return super.read(bytes, offset, length);
          }
        };
    return new SequenceInputStream(input(first), late);
  }

  private List<JsonNode> serve(String text) throws InterruptedException {
    return serve(input(text), () -> 0);
  }

  private List<JsonNode> serve(InputStream in, LongSupplier clock) throws InterruptedException {
    new ToolServer(new AuthorTools(clock), "test").serve(in, new PrintStream(out, false, UTF_8));
    return out.toString(UTF_8).lines().map(JsonText::parse).toList();
  }

  private static List<String> ids(List<JsonNode> replies) {
    return replies.stream().map(reply -> reply.path("id").asText()).toList();
  }

  @Test
  void aPingBeforeTheHandshakeIsAnswered() throws InterruptedException {
    serve(ping("0") + "\n" + ping("\"a\""));

    assertThat(out.toString(UTF_8)).isEqualTo(pong("0") + pong("\"a\""));
  }

  @Test
  void theHandshakeAgreesOnTheRevisionOfTheClientOrOffersTheNewest() throws InterruptedException {
    String initialize = cancelLine(0);

    List<JsonNode> replies =
        serve(
            initialize.replace("2025-11-25", "2024-11-05")
                + initialize.replace("2025-11-25", "2001-01-01"));

    assertThat(replies)
        .map(reply -> reply.at("/result/protocolVersion").asText())
        .containsExactly("2024-11-05", "2025-11-25");
  }

  @Test
  void aClientOfTheCurrentRevisionNeedsNoHandshake() throws InterruptedException {
    List<JsonNode> replies = serve(session("current-revision"));

    assertThat(ids(replies)).containsExactly("1", "2");
    assertThat(replies.get(0).at("/result/supportedVersions/0").asText()).isEqualTo("2026-07-28");
    assertThat(replies.get(0).at("/result/instructions").asText()).contains("Read guide first");
    assertThat(replies.get(1).at("/result/resultType").asText()).isEqualTo("complete");
    assertThat(replies.get(1).at("/result/tools/0/name").asText()).isEqualTo("guide");
  }

  @Test
  void anUnknownRevisionIsRefused() throws InterruptedException {
    assertThat(serve(session("current-revision").replace("2026-07-28", "2099-01-01")))
        .map(reply -> reply.at("/error/code").asInt())
        .containsExactly(-32022, -32022);
  }

  @Test
  void aBrokenLineGetsAParseErrorAndTheNextRequestIsAnswered() throws InterruptedException {
    List<JsonNode> replies = serve(session("bad-line"));

    assertThat(replies).hasSize(3);
    assertThat(replies.get(1).at("/error/code").asInt()).isEqualTo(-32700);
    assertThat(replies.get(2).at("/result/tools/0/name").asText()).isEqualTo("guide");
  }

  @Test
  void everyUnusableLineGetsOneError() throws InterruptedException {
    String tooLong = ping("\"" + "a".repeat(2 << 20) + "\"");
    String twoInOne = ping("1").strip() + ping("2");
    String unknownMethod = ping("3").replace("ping", "pong");

    assertThat(serve("ping\n" + tooLong + twoInOne + "{\"id\":4}\nnull\n" + unknownMethod))
        .map(reply -> reply.at("/error/code").asInt())
        .containsExactly(-32700, -32700, -32700, -32600, -32600, -32601);
  }

  @Test
  void invalidArgumentsAreAnsweredWithTheValidOnes() throws InterruptedException {
    JsonNode reply = serve(cancelLine(2).replace("\"scenario\"", "\"story\"")).get(0);

    assertThat(reply.at("/result/isError").asBoolean()).isTrue();
    assertThat(reply.at("/result/content/0/text").asText())
        .contains("story", "takes the arguments {\"scenario\"");
  }

  @Test
  void aCanceledRunStopsWithoutAReplyAndTheNextCallIsAnswered() throws InterruptedException {
    String later = cancelLine(3) + ping("3") + cancelLine(4);
    InputStream in = input(cancelLine(2), () -> clockReadings.get() >= 3, later);
    LongSupplier holdsTheRunUntilThePing =
        () -> {
          if (clockReadings.incrementAndGet() == 3) {
            Poll.until(() -> out.size() > 0);
          }
          return 0;
        };

    List<JsonNode> replies = serve(in, holdsTheRunUntilThePing);

    assertThat(ids(replies)).containsExactly("3", "2");
    assertThat(clockReadings).hasValue(3);
  }

  @Test
  void aCallThatIsCanceledWhileItWaitsIsSkipped() throws InterruptedException {
    String waiting = cancelLine(2).replace("\"id\": 1", "\"id\": 5").replace("30m", "never");
    String cancelWaiting = cancelLine(3).replace("\"requestId\": 1", "\"requestId\": 5");
    String validate = cancelLine(4).replace("guide", "validate");
    String later = waiting + cancelWaiting + cancelLine(3) + validate;
    InputStream in = input(cancelLine(2), () -> clockReadings.get() > 0, later);

    List<JsonNode> replies = serve(in, clockReadings::incrementAndGet);

    assertThat(ids(replies)).containsExactly("2");
    assertThat(replies.get(0).at("/result/content/0/text").asText()).startsWith("long is valid");
  }
}
