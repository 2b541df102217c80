package dev.skew.serve.cli.drill;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.runs.file.OutputException;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.job.RunCache;
import dev.skew.serve.agent.AgentTools;
import dev.skew.serve.agent.ToolServer;
import dev.skew.serve.agent.ToolSet;
import dev.skew.serve.agent.author.AuthorTools;
import dev.skew.serve.agent.author.TeamSystem;
import dev.skew.serve.cache.CacheSpace;
import dev.skew.serve.cache.DiskCache;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.LocalJob;
import dev.skew.serve.cli.console.SeedRange;
import dev.skew.serve.cli.console.Threads;
import dev.skew.serve.cli.help.Example;
import dev.skew.serve.cli.help.OptionGroup;
import dev.skew.setup.DraftRequest;
import dev.skew.training.PlaySelection;
import dev.skew.training.exam.Exam;
import dev.skew.training.exam.ResultsFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Serves the drills of a course, or the tools of an author, on standard input and output. */
@Command(
    name = "mcp",
    description = {
      "Serve drills or authoring tools to an AI agent over MCP.",
      "",
      "A client of the Model Context Protocol starts this command and talks to it on standard input and output. In a drill, the agent"
          + " has the on-call role, and virtual time passes only in its tool calls. When the client"
          + " leaves, the results are printed on standard error. See docs/training/agents.md.",
      "",
      "With --author and --from, the assistant's calls write what skew init writes, in the"
          + " directory of --project."
    })
@Example(
    purpose = "The command to configure in your MCP client",
    line = "skew mcp --results results.json")
@Example(
    purpose = "Let a coding assistant write an incident as a scenario",
    line = "skew mcp --author")
@Example(
    purpose = "Let it correct the draft of your system from the source code, and map it",
    line = "skew mcp --author --from .")
@OptionGroup(title = "Everyday options", names = "--drills --seeds --results --author --from")
@OptionGroup(title = "Your own content", names = "--course --project --env --match")
@OptionGroup(title = "Helm charts and kustomizations", names = "--render --values --namespace")
public final class McpCommand extends CliCommand {
  @Mixin private DrillSelection selection = new DrillSelection();

  @Option(
      names = "--seeds",
      paramLabel = "A..B",
      description =
          "Allow one play of each drill with each of these seeds (default: any number of plays"
              + " with fresh seeds).")
  private @Nullable SeedRange seeds;

  @Option(
      names = "--results",
      paramLabel = "FILE",
      description = "Keep the results in this JSON file, and continue with those that it has.")
  private @Nullable Path file;

  @Option(
      names = "--author",
      description =
          "Serve no drills, but the tools for writing scenarios and, with --from, those for mapping your system.")
  private boolean isAuthoring;

  @Mixin private AuthorOptions author = new AuthorOptions();

  @Override
  public Integer call() throws InterruptedException {
    if (isAuthoring) {
      if (selection.isGiven() || seeds != null || file != null) {
        throw new BadInputException(
            "--author serves no drills, so it cannot be combined with --course, --drills, --seeds or --results");
      }
      return author.areGiven() ? serveSystem() : serve(new AuthorTools(services.wallNanos()));
    }
    if (author.areGiven()) {
      throw new BadInputException("--from requires --author");
    }
    PlaySelection plays = selection.read(seeds, List.of(), console);
    if (file == null) {
      return serve(new Exam(plays, List.of(), board -> {}));
    }
    String remedy = "; choose another file with --results";
    try (ResultsFile results = new ResultsFile(file)) {
      Exam exam;
      try {
        exam = new Exam(plays, results.read(), results::write);
      } catch (IllegalArgumentException e) {
        throw new BadInputException(file + ": " + e.getMessage() + remedy);
      }
      return serve(exam);
    } catch (OutputException e) {
      throw new BadInputException(e.getMessage() + remedy);
    } catch (IOException e) {
      throw new BadInputException(file + ": " + InputFiles.reason(file, e) + remedy);
    }
  }

  private int serveSystem() throws InterruptedException {
    DraftRequest inputs = author.request(console);
    Optional<CacheSpace> space =
        services.cacheDirectory().map(each -> new CacheSpace(each, DiskCache.DEFAULT_MAX_BYTES));
    try (LocalJob local = new LocalJob(services, console, Threads.onePerCpu())) {
      RunCache cache = space.map(each -> DiskCache.in(each).get()).orElse(RunCache.NONE);
      TeamSystem system = new TeamSystem(inputs, local.context(), cache);
      return serve(new AuthorTools(services.wallNanos(), Optional.of(system)));
    } finally {
      space.ifPresent(CacheSpace::close);
    }
  }

  private int serve(Exam exam) throws InterruptedException {
    Thread report =
        new Thread(
            () -> {
              exam.leave();
              exam.scoreboard().lines().stream()
                  .map(ControlCharacters::toSpaces)
                  .forEach(console.err()::println);
            });
    Runtime.getRuntime().addShutdownHook(report);
    try (AgentTools tools = new AgentTools(exam)) {
      return serve(tools);
    } finally {
      if (Threads.removeShutdownHook(report)) {
        report.start();
      }
      report.join();
    }
  }

  private int serve(ToolSet tools) throws InterruptedException {
    if (console.isInteractive()) {
      console.note("waiting for an MCP client on standard input; Ctrl-D quits");
    }
    PrintStream standard = System.out;
    System.setOut(console.err()); // what a library prints must not reach the client
    try {
      new ToolServer(tools, services.version()).serve(console.in(), console.out());
      return ExitCode.MET;
    } finally {
      System.setOut(standard);
    }
  }
}
