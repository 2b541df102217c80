package dev.skew.serve.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.drill.ClaimReader;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.training.DrillReport;
import dev.skew.training.DrillRequest;
import dev.skew.training.Play;
import dev.skew.training.course.Assignment;
import dev.skew.training.exam.Exam;
import dev.skew.training.exam.Refusal;
import dev.skew.training.exam.SteppedDrill;
import dev.skew.training.progress.Briefing;
import dev.skew.training.progress.Notice;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Performs the tools in {@code AgentTools.json}. No answer contains a seed, even after the end,
 * because the agent could infer the seeds of later plays from it.
 */
public final class AgentTools implements ToolSet, AutoCloseable {
  private static final int MAX_NOTICES = 30;
  private static final Duration MAX_TIME = Duration.ofHours(1);
  private static final String ENDED = "The drill has ended. Call finish for the score.";

  private final Exam exam;
  private @Nullable Assignment assignment;
  private @Nullable SteppedDrill drill;

  /** What {@code finish} answers once the latest drill has ended. */
  private @Nullable String result;

  /** Creates the tools for one agent. */
  public AgentTools(Exam exam) {
    this.exam = exam;
  }

  @Override
  public String instructions() {
    return BundledText.read(AgentTools.class, "instructions.txt");
  }

  @Override
  public List<Tool> tools() {
    return List.of(
        tool("list_drills", arguments -> exam.listing()),
        tool("start_drill", arguments -> start(arguments.path("drill").textValue())),
        tool("get_briefing", arguments -> briefing(running().allNotices())),
        tool("run_command", this::runCommand),
        tool("search_traces", arguments -> perform("traces", options(arguments))),
        tool("get_trace", arguments -> trace(arguments.get("id"))),
        tool("wait", arguments -> pause(seconds(arguments, "seconds"))),
        tool("read_runbook", arguments -> perform("runbook", Stream.of(arguments.path("name")))),
        tool("list_components", arguments -> listComponents(arguments.path("component"))),
        tool("claim", this::claim).withParagraph(ClaimReader.usage()),
        tool("post_status_update", arguments -> perform(Remark.COMMAND, updateWords(arguments))),
        tool("finish", arguments -> finish()));
  }

  private static Tool tool(String name, Tool.Action action) {
    return Tool.of(AgentTools.class, name, action);
  }

  /** A step of a drill is completed even if it is canceled, because it changes the drill. */
  @Override
  public synchronized String call(Tool tool, JsonNode arguments, BooleanSupplier isCanceled)
      throws Refusal {
    try {
      return tool.action().apply(arguments);
    } catch (UncheckedIOException e) {
      close();
      throw new Refusal("The server has an I/O error; tell its operator: " + e.getMessage());
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      String message = "The simulation failed, so this play has no score. Call start_drill.";
      end(Play.crashed(Objects.requireNonNull(assignment), e), message);
      throw new Refusal(message);
    }
  }

  private static Duration seconds(JsonNode arguments, String name) {
    return Duration.ofSeconds(arguments.get(name).asLong());
  }

  /** Each argument as the option of that name. */
  private static Stream<JsonNode> options(JsonNode arguments) {
    return arguments
        .propertyStream()
        .filter(each -> !each.getValue().isBoolean() || each.getValue().asBoolean())
        .map(
            each ->
                "--"
                    + each.getKey().replace('_', '-')
                    + (each.getValue().isBoolean() ? "" : "=" + each.getValue().asText()))
        .map(TextNode::valueOf);
  }

  private static Stream<JsonNode> updateWords(JsonNode arguments) {
    ObjectNode facts = arguments.deepCopy();
    JsonNode text = facts.remove("text");
    facts.properties().removeIf(each -> !each.getValue().isTextual()); // omitted arguments
    return Stream.concat(options(facts), Stream.of(TextNode.valueOf("--"), text));
  }

  private SteppedDrill running() throws Refusal {
    if (drill == null) {
      throw new Refusal(result == null ? "No drill is running. Call start_drill." : ENDED);
    }
    return drill;
  }

  private String start(@Nullable String name) throws Refusal {
    if (drill != null) {
      throw new Refusal("A drill is running. Call finish before you start another.");
    }
    Assignment next = exam.begin(name);
    assignment = next;
    SteppedDrill started = new SteppedDrill(DrillRequest.of(next));
    drill = started;
    if (!started.awaitPage()) {
      String message = "Nothing paged, so this play has no score. Call start_drill for the next.";
      end(Play.noPage(next), message);
      return message;
    }
    return briefing(started.takeNotices());
  }

  private String briefing(List<Notice> notices) throws Refusal {
    Briefing briefing = Briefing.of(Objects.requireNonNull(assignment).drill(), false);
    return limited(briefing.plainText()) + "\n" + lines(notices) + running().status();
  }

  private String runCommand(JsonNode arguments) throws Refusal {
    String line = arguments.get("command").asText();
    ShellAnswer answer = running().run(line, seconds(arguments, "timeout_seconds"));
    String exit = answer.exitCode() == 0 ? "" : "[exit code " + answer.exitCode() + "]\n";
    return limited(answer.text()) + exit + news();
  }

  private String trace(JsonNode id) throws Refusal {
    return perform("traces", Stream.of(TextNode.valueOf("--verbose"), id));
  }

  private String listComponents(JsonNode component) throws Refusal {
    return perform(component.isTextual() ? "claim --for" : "claim", Stream.of(component));
  }

  private String claim(JsonNode arguments) throws Refusal {
    Stream<JsonNode> components = arguments.path("components").valueStream();
    return perform("claim", Stream.concat(Stream.of(arguments.get("cause")), components));
  }

  /** Runs a program of the shell with these words, which stay text. */
  private String perform(String program, Stream<JsonNode> words) throws Refusal {
    String line =
        words
            .filter(JsonNode::isTextual)
            .map(word -> " '" + word.asText().replace("'", "'\\''") + "'")
            .collect(Collectors.joining("", program, ""));
    ShellAnswer answer = running().run(line, MAX_TIME);
    String text = limited(answer.text()) + news();
    if (answer.exitCode() != 0) {
      throw new Refusal(text);
    }
    return text;
  }

  private String pause(Duration limit) throws Refusal {
    String changes = running().waitForNotice(limit);
    return (changes.isEmpty() ? "" : "No new page or reply. Meanwhile:\n" + limited(changes))
        + news();
  }

  /** The new notices and the status. A drill that has ended is scored at once. */
  private String news() throws Refusal {
    SteppedDrill current = running();
    String notices = lines(current.takeNotices());
    if (current.hasEnded()) {
      finish();
      return notices + ENDED;
    }
    return notices + current.status();
  }

  private String finish() throws Refusal {
    if (drill != null || result == null) {
      DrillReport report = running().finish();
      Assignment played = Objects.requireNonNull(assignment);
      end(Play.scored(played, report), limited(report.textForAgent()));
    }
    return Objects.requireNonNull(result);
  }

  private void end(Play play, String message) {
    result = message;
    exam.end(play);
    close();
  }

  private static String lines(List<Notice> notices) {
    int omitted = Math.max(0, notices.size() - MAX_NOTICES);
    return (omitted == 0 ? "" : "[%d earlier notices omitted]\n".formatted(omitted))
        + limited(
            notices.stream().skip(omitted).map(Notice::line).collect(Collectors.joining("\n")));
  }

  private static String limited(String text) {
    return ToolText.limited(text, "select fewer with grep, head or tail");
  }

  /** Releases the running drill, if any. */
  @Override
  public synchronized void close() {
    SteppedDrill current = drill;
    drill = null;
    if (current != null) {
      current.close();
    }
  }
}
