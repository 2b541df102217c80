package dev.skew.serve.cli.help;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;

/** The help of {@code skew} itself: what it is, where each job starts, and the commands. */
public final class CommandOverview {

  private record Step(String line, String purpose) {}

  private record Job(String title, List<Step> steps) {}

  private record Section(String title, List<String> commands) {}

  private static final int STEP_WIDTH = 66;
  private static final int NAME_WIDTH = 11;

  private static final String EXIT_CODES =
      "Exit codes: 0 passed, 1 an expectation or a check failed, 2 bad input, 3 internal error.";

  private static final Job FIRST_RUN =
      new Job(
          "See it run", List.of(new Step("skew run partition-and-skew", "break a small cluster")));

  private static final List<Job> JOBS =
      List.of(
          new Job(
              "Validate alerts",
              List.of(
                  new Step("skew audit", "check your repository"),
                  new Step(
                      "skew tune rules.yml --prometheus http://localhost:9090 --from 30d",
                      "test rules on your history"),
                  new Step("skew init --from .", "draft your system"),
                  new Step("skew tune", "print its coverage map"))),
          new Job(
              "Train on-call engineers",
              List.of(
                  new Step("skew learn", "take a guided lesson"),
                  new Step("skew train", "play a scored drill"))),
          new Job(
              "Replay an incident",
              List.of(new Step("skew import postmortem.md", "start from its postmortem"))),
          new Job(
              "Control over HTTP",
              List.of(new Step("skew serve", "start the API and the web UI"))));

  private static final Section EVERYDAY =
      new Section(
          "Everyday commands",
          List.of(
              "audit", "tune", "init", "learn", "train", "import", "serve", "run", "check",
              "list"));

  private static final List<Section> OTHERS =
      List.of(
          new Section("More for alerts", List.of("backtest", "test-rules", "search")),
          new Section("More for drills", List.of("connect", "drill", "score", "mcp")),
          new Section(
              "Inspect a scenario or a run",
              List.of("show", "shell", "query", "sql", "dashboard", "fork", "replay")),
          new Section(
              "Operate a server", List.of("chaos", "scrape-config", "people", "backup", "restore")),
          new Section("Assess a design or a team", List.of("debt", "maturity")),
          new Section("Verify Skew", List.of("fidelity", "promql-test")),
          new Section("Get help", List.of("help", "generate-completion")));

  private CommandOverview() {}

  /** The jobs, the everyday commands, and the names of the others. */
  public static String brief(Help help) {
    HelpPage page = opening(help);
    page.blankLine();
    page.prose(
        OTHERS.stream()
            .flatMap(section -> section.commands().stream())
            .collect(Collectors.joining(", ", "Other commands: ", ".")));
    page.prose(EXIT_CODES);
    page.prose(
        "Run skew COMMAND --help for examples and options, or skew --help-all for all commands.");
    return page.text();
  }

  static String full(Help help) {
    HelpPage page = opening(help);
    OTHERS.forEach(section -> list(section, help, page));
    page.blankLine();
    page.prose(
        "Run skew COMMAND --help for examples and options, or skew --version for the version.");
    page.prose(EXIT_CODES);
    return page.text();
  }

  private static HelpPage opening(Help help) {
    HelpPage page = new HelpPage(help.ansi());
    page.prose(CommandHelp.purpose(help.commandSpec()));
    list(FIRST_RUN, page);
    JOBS.forEach(job -> list(job, page));
    list(EVERYDAY, help, page);
    return page;
  }

  private static void list(Job job, HelpPage page) {
    page.heading(job.title());
    job.steps().forEach(step -> page.entry(step.line(), STEP_WIDTH, "# " + step.purpose()));
  }

  private static void list(Section section, Help help, HelpPage page) {
    page.heading(section.title());
    for (String name : section.commands()) {
      Help command = Objects.requireNonNull(help.subcommands().get(name), name);
      page.entry(name, NAME_WIDTH, CommandHelp.purpose(command.commandSpec()));
    }
  }
}
