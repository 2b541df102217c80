package dev.skew.system.kubernetes.docker;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the words of one call up to its subcommand, and runs that. */
record Docker(ToolSpec.Session session, Call call) {
  private static final Options ENGINE = Options.cobra("docker").stopAtOperand();

  /** There is one project, so the options that choose its files have no effect. */
  private static final Options COMPOSE =
      ENGINE
          .values("-f --file", "-p --project-name", "--project-directory", "--env-file")
          .values("--profile", "--ansi", "--progress");

  Turn run() {
    return ENGINE.run(call, global -> runEngine(global.operands()));
  }

  private Turn runEngine(List<String> words) throws OptionException {
    return switch (words.isEmpty() ? "" : words.get(0)) {
      case "compose" -> COMPOSE.run(call.withWords(rest(words)), this::runCompose);
      case "container" -> run(Front.ENGINE, withoutAlias(rest(words)));
      default -> run(Front.ENGINE, words);
    };
  }

  /** {@code docker container ls} is {@code docker ps}. */
  private static List<String> withoutAlias(List<String> words) {
    return words.isEmpty() || !List.of("ls", "list").contains(words.get(0))
        ? words
        : Stream.concat(Stream.of(Verb.PS.label()), rest(words).stream()).toList();
  }

  private Turn runCompose(Arguments global) throws OptionException {
    String project = session.hosts().premises().compose().project();
    String named = global.value("-p", project);
    if (!named.equals(project)) {
      throw new OptionException(
          "no container found for project \"%s\": not found\nhint: the project is %s"
              .formatted(named, project));
    }
    return run(Front.COMPOSE, global.operands());
  }

  private Turn run(Front front, List<String> words) throws OptionException {
    if (words.isEmpty() || words.get(0).equals("help")) {
      return Turn.print(DockerTools.USAGE);
    }
    Verb verb = Verb.named(words.get(0), front).orElseThrow(() -> refusal(front, words.get(0)));
    return verb.options(front)
        .run(
            call.withWords(rest(words)),
            args -> run(verb, new Request(session, call, front, args)));
  }

  private static Turn run(Verb verb, Request request) throws OptionException {
    return switch (verb) {
      case PS -> new Ps(request).run();
      case LOGS -> new Logs(request).run();
      case EXEC -> new Exec(request).run();
      case RESTART -> new Lifecycle(request).restart();
      case START -> new Lifecycle(request).start();
      case STOP -> new Lifecycle(request).stop();
      case KILL -> new Lifecycle(request).kill();
      case UP -> new Lifecycle(request).up();
    };
  }

  private static OptionException refusal(Front front, String word) {
    String command = front.command() + " " + word;
    return new OptionException(
        standInFor(word)
            .map(each -> command + ": not supported in Skew; use " + each)
            .orElse(
                "docker: unknown command: %s%s\nhint: man docker lists the simulated commands"
                    .formatted(command, Suggestions.hint(word, Verb.labels(front)))));
  }

  /** What to use instead of a subcommand that only the real program has. */
  private static Optional<String> standInFor(String word) {
    return Optional.ofNullable(
        switch (word) {
          case "stats" -> "kubectl top pods";
          case "top" -> "docker compose exec SERVICE ps aux";
          case "inspect", "config", "convert" ->
              "docker compose ps -a for the state, and docker compose exec SERVICE env for the variables";
          case "images", "image", "history" -> "kubectl rollout history deployment/SERVICE";
          case "pull", "build", "push", "tag", "service", "stack" ->
              "kubectl rollout undo deployment/SERVICE to return to the previous release";
          case "events" -> "kubectl events";
          case "down", "rm", "pause" -> "docker compose stop";
          case "unpause" -> "docker compose kill -s CONT SERVICE";
          case "run", "attach", "cp" -> "docker compose exec";
          case "create", "up" -> "docker compose up -d";
          case "scale", "update" -> "kubectl set env deployment/SERVICE; sizes cannot be changed";
          case "system", "volume", "volumes" -> "docker compose exec SERVICE df -h";
          case "network", "port" -> "docker compose exec SERVICE with ss, nc or getent hosts";
          case "ls", "info", "version", "wait", "watch" -> "docker compose ps";
          default -> null;
        });
  }

  private static List<String> rest(List<String> words) {
    return words.subList(1, words.size());
  }
}
