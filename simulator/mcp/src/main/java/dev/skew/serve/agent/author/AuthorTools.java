package dev.skew.serve.agent.author;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.BundledText;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.serve.agent.Tool;
import dev.skew.serve.agent.ToolSet;
import dev.skew.serve.agent.ToolText;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.training.exam.Refusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The tools of {@code skew mcp --author}. Those for scenarios open and write no file. Those for a
 * team's system read only its repository, and write only its project and the cache of runs.
 */
public final class AuthorTools implements ToolSet {
  private static final Duration SIMULATION_LIMIT = Duration.ofMinutes(2);
  private static final String SHORTER = "ask for less at once";

  private final List<Tool> tools = new ArrayList<>();
  private final Optional<TeamSystem> system;

  /** Belongs to the running call. The threads of a map read it too. */
  private volatile BooleanSupplier cancellation = () -> false;

  /** Offers only the tools for scenarios. */
  public AuthorTools(LongSupplier wallNanos) {
    this(wallNanos, Optional.empty());
  }

  /**
   * Also offers the tools for a system, if there is one.
   *
   * @param wallNanos the clock that limits the time of a simulation
   */
  public AuthorTools(LongSupplier wallNanos, Optional<TeamSystem> system) {
    this.system = system;
    system
        .map(each -> each.canceledBy(this::isCanceled))
        .ifPresent(
            each -> {
              tools.addAll(new DraftTools(each).tools());
              tools.addAll(new AuditTools(each).tools());
              tools.addAll(new MapTools(each).tools());
            });
    LimitedRunner runner = new LimitedRunner(wallNanos, SIMULATION_LIMIT, this::isCanceled);
    Workspace workspace = new Workspace(runner);
    tools.addAll(new ReferenceTools().tools());
    tools.addAll(new RunTools(workspace, runner, wallNanos).tools());
    tools.addAll(new ResultTools(workspace).tools());
    tools.addAll(new IncidentTools(workspace, runner).tools());
  }

  private boolean isCanceled() {
    return cancellation.getAsBoolean();
  }

  @Override
  public String instructions() {
    String map =
        system
            .map(
                each ->
                    BundledText.read(AuthorTools.class, "system-instructions.txt")
                        .formatted(InputFiles.listing(each.paths()), each.project()))
            .orElse(
                "To map which failures of a system page nobody, the user must add --from REPOSITORY to this server's command.\n");
    return BundledText.read(AuthorTools.class, "instructions.txt") + "\n" + map;
  }

  @Override
  public List<Tool> tools() {
    return List.copyOf(tools);
  }

  /** A {@link BadInputException} of a tool says what the caller has to change. */
  @Override
  public synchronized String call(Tool tool, JsonNode arguments, BooleanSupplier isCanceled)
      throws Refusal {
    cancellation = isCanceled;
    try {
      return ToolText.limited(tool.action().apply(arguments), SHORTER);
    } catch (CancellationException e) {
      throw new Refusal("The call was canceled.");
    } catch (BadInputException | SandboxException e) {
      throw new Refusal(ToolText.limited(String.valueOf(e.getMessage()), SHORTER));
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      throw new Refusal(
          ToolText.limited("Skew had an internal error; please report it: " + e, SHORTER));
    }
  }
}
