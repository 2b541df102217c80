package dev.skew.system.postgres.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.StandardTools;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.patroni.ClusterState;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** {@code patronictl}: its options, and the commands that only read. */
record Patronictl(PatroniClient client, Arguments args) {
  static final Options GLOBAL =
      Options.gnu("patronictl")
          .exitCode(2)
          .values("-c --config-file")
          .flags("-k --insecure")
          .unsupported("-d --dcs --dcs-url");

  private static final List<String> ROLES =
      List.of("leader", "primary", "standby-leader", "replica", "standby", "any", "master");
  private static final Options BASE = Options.gnu("patronictl").exitCode(2).unsupported("--group");
  private static final Options FORCED = BASE.flags("--force");
  private static final Options HANDOVER =
      FORCED.values("--leader --primary --master", "--candidate");
  private static final Map<String, Options> COMMANDS =
      Map.ofEntries(
          Map.entry(
              "list",
              BASE.flags("-e --extended", "-t --timestamp")
                  .values("-f --format")
                  .unsupported("-W -w --watch")),
          Map.entry("topology", BASE.unsupported("-W -w --watch")),
          Map.entry("history", BASE.values("-f --format")),
          Map.entry("show-config", BASE),
          Map.entry("version", BASE),
          Map.entry("dsn", BASE.values("-r --role", "-m --member")),
          Map.entry(
              "edit-config",
              FORCED
                  .flags("-q --quiet")
                  .values("-s --set", "-p --pg", "--apply")
                  .unsupported("--replace")),
          Map.entry("pause", BASE.flags("--wait")),
          Map.entry("resume", BASE.flags("--wait")),
          Map.entry("switchover", HANDOVER.values("--scheduled")),
          Map.entry("failover", HANDOVER),
          Map.entry(
              "restart",
              FORCED
                  .values("-r --role", "--scheduled")
                  .flags("--any", "--pending")
                  .unsupported("--pg-version --timeout")),
          Map.entry("reload", FORCED.values("-r --role")),
          Map.entry("reinit", FORCED.flags("--wait")));

  static Turn run(ToolSpec.Session session, Call call) {
    return GLOBAL
        .stopAtOperand()
        .run(
            call,
            global -> {
              String command = global.operand(0);
              Options options = COMMANDS.get(command);
              if (options == null) {
                return unknown(command);
              }
              Site site = Site.of(session.hosts()).filter(Site::hasPatroni).orElse(null);
              if (site == null) {
                return Turn.fail(
                    1,
                    "Error: Can not find suitable configuration of distributed configuration store\nhint: this scenario does not run Patroni");
              }
              String file =
                  global.value("-c", call.variable("PATRONICTL_CONFIG_FILE", ConfigTexts.PATRONI));
              if (session.files().find(call, file).isEmpty()) {
                return Turn.fail(
                    1,
                    "Error: Provided config file "
                        + file
                        + " not existing or no read rights. Check the -c/--config-file parameter");
              }
              Call own = call.withWords(global.operandsFrom(1));
              return options.run(own, args -> dispatch(session, own, site, command, args));
            });
  }

  private static Turn unknown(String command) {
    if (command.isEmpty()) {
      return Turn.print(StandardTools.findPage("patronictl").orElseThrow());
    }
    return List.of("query", "remove", "flush").contains(command)
        ? Turn.fail(2, "patronictl: " + command + " is not supported in Skew; see man patronictl")
        : usageError("No such command '" + command + "'.");
  }

  private static Turn usageError(String message) {
    return Turn.fail(
        2,
        "Usage: patronictl [OPTIONS] COMMAND [ARGS]...\nTry 'patronictl --help' for help.\n\nError: "
            + message);
  }

  private static Turn dispatch(
      ToolSpec.Session session, Call call, Site site, String command, Arguments args) {
    boolean isOnMembers = List.of("restart", "reload", "reinit").contains(command);
    if (isOnMembers && args.operands().isEmpty()) {
      return usageError("Missing argument 'CLUSTER_NAME'.");
    }
    if (args.operands().size() > 1
        && !isOnMembers
        && !List.of("list", "topology", "version").contains(command)) {
      return usageError("Got unexpected extra argument (" + args.operand(1) + ")");
    }
    for (Arguments.Given each : args.inOrder()) {
      if (each.name().equals("-r") && !ROLES.contains(each.value())) {
        return usageError(
            "Invalid value for '--role' / '-r': '%s' is not one of '%s'."
                .formatted(each.value(), String.join("', '", ROLES)));
      }
    }
    PatroniClient client = new PatroniClient(site, call.host(), new Terminal(call));
    Patronictl tool = new Patronictl(client, args);
    Function<Function<ClusterView, Turn>, Turn> reading = body -> client.read(tool.scope(), body);
    ConfigCommands config = new ConfigCommands(client, args);
    MemberCommands members = new MemberCommands(client, args);
    return switch (command) {
      case "list" -> tool.list(args.value("-f", "pretty"), args.has("-e"), args.has("-t"));
      case "topology" -> tool.list("topology", /* isExtended= */ false, /* hasTimestamp= */ false);
      case "version" -> client.terminal().step(tool::version);
      case "history" -> reading.apply(view -> tool.print(view.history(args.value("-f", "pretty"))));
      case "dsn" -> reading.apply(tool::dsn);
      case "show-config" -> reading.apply(view -> tool.print(config.yaml(view) + "\n"));
      case "edit-config" -> reading.apply(view -> config.edit(view, session.files(), call));
      case "pause", "resume" ->
          reading.apply(view -> config.setPaused(view, command.equals("pause")));
      case "restart" -> reading.apply(members::restart);
      case "reload" -> reading.apply(members::reload);
      case "reinit" -> reading.apply(members::reinit);
      default ->
          reading.apply(view -> new HandoverCommand(client, args, tool.scope(), command).run(view));
    };
  }

  private String scope() {
    return args.operands().isEmpty() ? ClusterState.SCOPE : args.operand(0);
  }

  private Turn print(String text) {
    client.terminal().print(text);
    return client.terminal().finish("");
  }

  private Turn list(String format, boolean isExtended, boolean hasTimestamp) {
    client.terminal().print(hasTimestamp ? client.now("%F %T%n") : "");
    return Steps.each(
        args.operands().isEmpty() ? List.of(scope()) : args.operands(),
        scope -> client.read(scope, view -> print(view.list(scope, format, isExtended))));
  }

  private Turn dsn(ClusterView view) {
    if (args.has("-m") && args.has("-r")) {
      throw client.terminal().error("--role and --member are mutually exclusive options");
    }
    String member =
        view.names(args.value("-r", args.has("-m") ? "any" : "leader")).stream()
            .filter(name -> args.value("-m", name).equals(name))
            .findFirst()
            .orElseThrow(() -> client.terminal().error("Can not find a suitable member"));
    return client.terminal().finish("host=" + member + " port=" + Postgres.PORT);
  }

  private Turn version() {
    String own = "patronictl version " + client.site().deployment().patroniVersion() + "\n";
    if (args.operands().isEmpty()) {
      return print(own);
    }
    client.terminal().print(own + "\n");
    List<String> wanted = args.operandsFrom(1);
    return client.read(
        scope(),
        view ->
            Steps.each(
                view.names("any").stream()
                    .filter(name -> wanted.isEmpty() || wanted.contains(name))
                    .toList(),
                name ->
                    client.connect(
                        name,
                        member ->
                            print(
                                name
                                    + ": "
                                    + member
                                        .map(Patronictl::version)
                                        .orElse(
                                            "failed to get version: " + PatroniClient.refusal(name))
                                    + "\n"))));
  }

  private static String version(MemberStatus member) {
    boolean isRunning = member.site().postgres(member.node()).isPresent();
    return "Patroni "
        + member.patroni().version()
        + (isRunning ? " PostgreSQL " + Postgres.VERSION : "");
  }
}
