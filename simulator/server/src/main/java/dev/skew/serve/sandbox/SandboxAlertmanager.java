package dev.skew.serve.sandbox;

import dev.skew.kernel.SimTime;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.Silence;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.shell.Alertmanager;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/**
 * Exposes a sandbox's silences to amtool. A change leaves the shell as a {@link Turn.Request},
 * because it has to be journaled.
 *
 * @param startMillis the Unix time at which the run started
 */
public record SandboxAlertmanager(Routing routing, ResponderActivity activity, long startMillis)
    implements Alertmanager {

  private static final String TOOL = "amtool";
  private static final String EXPIRE = "expire";

  /** The words of a request: action, ID, from, until, author, comment, and three per matcher. */
  private static final int FIRST_MATCHER = 6;

  @Override
  public List<Entry> silences() {
    return activity.silences().stream()
        .map(
            each ->
                new Entry(
                    each.id(),
                    each.toSilence(startMillis),
                    each.by(),
                    each.why(),
                    each.annotations()))
        .toList();
  }

  @Override
  public Turn add(Silence silence, String author, String comment) {
    String id = UUID.randomUUID().toString();
    List<String> words =
        new ArrayList<>(
            List.of(
                "add",
                id,
                nanos(silence.fromMillis()),
                nanos(silence.toMillis()),
                author,
                comment));
    for (LabelMatcher each : silence.matchers()) {
      words.addAll(List.of(each.name(), each.kind().operator(), each.value()));
    }
    return request(words, id);
  }

  @Override
  public Turn expire(String id, long nowMillis) {
    return request(List.of(EXPIRE, id, nanos(nowMillis)), "");
  }

  private String nanos(long millis) {
    return Long.toString((millis - startMillis) * SimTime.MILLISECOND);
  }

  private static Turn request(List<String> words, String success) {
    return new Turn.Request(
        new Call(TOOL, words, "", null, 0),
        result -> result.exitCode() == 0 ? Turn.print(success) : Turn.done(result));
  }

  /** Whether a request comes from this class. */
  public static boolean isChange(Turn.Request request) {
    return request.call().tool().equals(TOOL);
  }

  /**
   * The command that stores a change.
   *
   * @param author maps the author that amtool was given to the one that is stored
   */
  public static SandboxProtocol.Command command(
      Turn.Request request,
      UnaryOperator<String> author,
      ActorRef<StatusReply<ResponderActivity>> replyTo) {
    List<String> words = request.call().words();
    String id = words.get(1);
    long atNanos = Long.parseLong(words.get(2));
    if (words.get(0).equals(EXPIRE)) {
      return new SandboxProtocol.ExpireSilence(id, atNanos, replyTo);
    }
    List<ResponderActivity.Matcher> matchers = new ArrayList<>();
    for (int i = FIRST_MATCHER; i < words.size(); i += 3) {
      String operator = words.get(i + 1);
      matchers.add(
          new ResponderActivity.Matcher(
              words.get(i), words.get(i + 2), operator.endsWith("~"), operator.startsWith("=")));
    }
    long untilNanos = Long.parseLong(words.get(3));
    return new SandboxProtocol.Silence(
        new ResponderActivity.StoredSilence(
            id, matchers, atNanos, untilNanos, author.apply(words.get(4)), words.get(5)),
        replyTo);
  }
}
