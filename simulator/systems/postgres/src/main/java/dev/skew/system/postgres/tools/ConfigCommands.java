package dev.skew.system.postgres.tools;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.LineDiff;
import dev.skew.kernel.text.YamlData;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.HttpService.Response;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.system.postgres.patroni.ClusterState;
import dev.skew.system.postgres.patroni.DynamicConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code patronictl show-config}, {@code edit-config}, {@code pause} and {@code resume}. */
record ConfigCommands(PatroniClient client, Arguments args) {
  private static final int DIFF_CONTEXT = 3;

  String yaml(ClusterView view) {
    return yaml(config(view));
  }

  Turn edit(ClusterView view, VirtualFiles files, Call call) {
    Map<String, String> changes = new LinkedHashMap<>();
    args.value("--apply").ifPresent(file -> changes.putAll(read(files, call, file)));
    args.values("-s").forEach(pair -> changes.putAll(parse(pair)));
    args.values("-p")
        .forEach(pair -> changes.putAll(parse(DynamicConfig.PARAMETERS + pair.stripLeading())));
    if (!args.has("--apply") && !args.has("-s") && !args.has("-p")) {
      throw terminal()
          .error(
              "editors are not supported in Skew; use -s NAME=VALUE, -p NAME=VALUE or --apply FILE");
    }
    Map<String, String> current = PlainData.flatten("", PlainData.of(config(view).json()));
    for (String section : List.of("postgresql", "postgresql.parameters")) {
      if (changes.containsKey(section)) {
        throw terminal()
            .error(
                "replacing "
                    + section
                    + " is not supported in Skew; change its settings one by one");
      }
    }
    changes
        .entrySet()
        .removeIf(each -> each.getValue().equals(current.getOrDefault(each.getKey(), "")));
    try {
      PatroniChanges.validate(changes);
    } catch (IllegalArgumentException e) {
      throw terminal().error(String.valueOf(e.getMessage()));
    }
    LineDiff diff =
        new LineDiff(
            lines(config(view)), lines(config(view).with(changes)), line -> line, cost -> {});
    if (diff.isEmpty()) {
      return terminal().finish(args.has("-q") ? "" : "Not changed");
    }
    terminal().print(args.has("-q") ? "" : "--- \n+++ \n" + diff.unified(DIFF_CONTEXT));
    if (args.value("--apply", "").equals("-") && !args.has("--force")) {
      return terminal().finish("Use --force option to apply changes");
    }
    return args.has("--force") || terminal().confirm("Apply these changes?")
        ? client.changes(client.anyMember(), this::onEdited).editConfig(changes)
        : terminal().finish("");
  }

  /** Patroni reports every failed write as a conflict. */
  private Turn onEdited(Response response) {
    if (response.status() != 200) {
      client.log("ERROR", response.body());
      throw terminal().error("Config modification aborted due to concurrent changes");
    }
    return terminal().finish("Configuration changed");
  }

  private Map<String, String> parse(String pair) {
    String[] parts = pair.split("=", 2);
    if (parts.length < 2) {
      throw terminal().error("Invalid parameter setting " + pair);
    }
    return PlainData.flatten(parts[0].strip(), parts[1].isBlank() ? "" : parseYaml(parts[1], pair));
  }

  private Map<String, String> read(VirtualFiles files, Call call, String file) {
    try {
      Object document = parseYaml(files.read(call, file), file);
      if (!(document instanceof Map)) {
        throw terminal().error(file + " must contain a YAML mapping, as show-config prints it");
      }
      return PlainData.flatten("", document);
    } catch (FileException e) {
      throw terminal().error(file + ": " + e.getMessage());
    }
  }

  private Object parseYaml(String text, String source) {
    try {
      return YamlData.parse(text);
    } catch (IllegalArgumentException e) {
      throw terminal().error(source + " is not valid YAML: " + e.getMessage());
    }
  }

  Turn setPaused(ClusterView view, boolean isPaused) {
    if (view.isPaused() == isPaused) {
      throw terminal().error("Cluster is " + (isPaused ? "already" : "not") + " paused");
    }
    List<String> members =
        Stream.concat(view.names("leader").stream(), view.names("replica").stream()).toList();
    return askFirst(members, isPaused, config(view).loopWaitNanos() / SimTime.SECOND);
  }

  private Turn askFirst(List<String> members, boolean isPaused, long waitSeconds) {
    if (members.isEmpty()) {
      throw terminal().error("Can not find accessible cluster member");
    }
    return client.connect(
        members.get(0),
        member -> {
          if (member.isEmpty()) {
            client.log("WARNING", "Member " + members.get(0) + " is not accessible");
            return askFirst(members.subList(1, members.size()), isPaused, waitSeconds);
          }
          return client
              .changes(member.get(), response -> onPaused(response, isPaused, waitSeconds))
              .editConfig(Map.of("pause", isPaused ? "true" : ""));
        });
  }

  private Turn onPaused(Response response, boolean isPaused, long waitSeconds) {
    String action = isPaused ? "pause" : "resume";
    if (response.status() != 200) {
      return terminal()
          .finish(
              "Failed: %s cluster management status code=%s, (%s)"
                  .formatted(action, response.status(), response.body()));
    }
    terminal()
        .print(
            args.has("--wait")
                ? "'" + action + "' request sent, waiting until it is recognized by all nodes\n"
                : "");
    return args.has("--wait") ? await(isPaused, waitSeconds, 0) : succeed(isPaused);
  }

  private Turn await(boolean isPaused, long waitSeconds, int waited) {
    return client.read(
        ClusterState.SCOPE,
        view -> {
          List<String> remaining =
              view.keys().members().stream()
                  .filter(each -> each.isPaused() != isPaused)
                  .map(ClusterState.Member::name)
                  .toList();
          if (remaining.isEmpty()) {
            return succeed(isPaused);
          }
          return waited <= waitSeconds
              ? terminal().sleep(1, () -> await(isPaused, waitSeconds, waited + 1))
              : terminal()
                  .finish(
                      "%s members didn't recognized pause state after %s seconds"
                          .formatted(String.join(", ", remaining), waitSeconds));
        });
  }

  private Turn succeed(boolean isPaused) {
    return terminal().finish("Success: cluster management is " + (isPaused ? "paused" : "resumed"));
  }

  private DynamicConfig config(ClusterView view) {
    return view.keys()
        .config()
        .orElseThrow(() -> terminal().error("the DCS has no configuration for this cluster"));
  }

  private static String yaml(DynamicConfig config) {
    return PlainData.yaml(PlainData.of(config.json()));
  }

  private static List<String> lines(DynamicConfig config) {
    return yaml(config).lines().map(line -> line + "\n").toList();
  }

  private Terminal terminal() {
    return client.terminal();
  }
}
