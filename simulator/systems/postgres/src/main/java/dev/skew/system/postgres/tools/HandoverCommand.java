package dev.skew.system.postgres.tools;

import dev.skew.kernel.text.YamlText;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.HttpService.Response;
import dev.skew.rehearse.shell.Turn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * {@code patronictl switchover} and {@code failover}. A failover that names the leader is a
 * switchover.
 */
final class HandoverCommand {
  private final PatroniClient client;
  private final Terminal terminal;
  private final Arguments args;
  private final String scope;
  private final boolean isScheduled;
  private final String action;
  private final String title;

  HandoverCommand(PatroniClient client, Arguments args, String scope, String command) {
    this.client = client;
    this.terminal = client.terminal();
    this.args = args;
    this.scope = scope;
    this.isScheduled = command.equals("switchover");
    this.action = args.has("--leader") ? "switchover" : command;
    this.title = action.equals("switchover") ? "Switchover" : "Failover";
  }

  Turn run(ClusterView view) {
    terminal.print("Current cluster topology\n" + view.list(scope, "pretty", false));
    String leader = leader(view);
    String candidate = candidate(view, leader);
    if (action.equals("switchover")) {
      client.requireNow(
          action, isScheduled ? args.value("--scheduled") : Optional.empty(), args.has("--force"));
    }
    String demoting = leader.isEmpty() ? "" : ", demoting current leader " + leader;
    if (!args.has("--force")
        && !terminal.confirm(
            "Are you sure you want to %s cluster %s%s?".formatted(action, scope, demoting))) {
      throw terminal.error("Aborting " + action);
    }
    String body = YamlText.json(new TreeMap<>(Map.of("leader", leader, "candidate", candidate)));
    return client.connect(
        leader.isEmpty() ? candidate : leader,
        member ->
            client
                .changes(member.orElseGet(this::fallBack), this::report)
                .serve("POST", "/" + action, body));
  }

  private String leader(ClusterView view) {
    String actual = view.keys().leader().orElse("");
    if (action.equals("switchover") && actual.isEmpty()) {
      throw terminal.error("This cluster has no leader");
    }
    boolean asks = !args.has("--force") && action.equals("switchover");
    String named =
        args.value("--leader").orElseGet(() -> asks ? terminal.prompt("Primary", actual) : actual);
    if (!named.equals(actual)) {
      throw terminal.error("Member %s is not the leader of cluster %s".formatted(named, scope));
    }
    return actual;
  }

  private String candidate(ClusterView view, String leader) {
    List<String> names = view.names("replica");
    if (names.isEmpty()) {
      throw terminal.error("No candidates found to " + action + " to");
    }
    String question = "Candidate ['" + String.join("', '", names) + "']";
    String candidate =
        args.value("--candidate")
            .orElseGet(() -> args.has("--force") ? "" : terminal.prompt(question, ""));
    if (candidate.isEmpty() && action.equals("failover")) {
      throw terminal.error("Failover could be performed only to a specific candidate");
    }
    if (candidate.equals(leader)) {
      throw terminal.error(title + " target and source are the same.");
    }
    if (!candidate.isEmpty() && !names.contains(candidate)) {
      throw terminal.error("Member %s does not exist in cluster %s".formatted(candidate, scope));
    }
    return candidate;
  }

  private MemberStatus fallBack() {
    client.log("WARNING", "Failing over to DCS");
    terminal.print(
        timestamp() + " Could not " + action + " using Patroni api, falling back to DCS\n");
    return client.anyMember();
  }

  /** As in Patroni, a refusal does not change the exit code. */
  private Turn report(Response response) {
    if (response.status() != 200) {
      return terminal.finish(
          "%s failed, details: %s, %s".formatted(title, response.status(), response.body()));
    }
    terminal.print(timestamp() + " " + response.body() + "\n");
    return client.read(
        scope, view -> terminal.finish(view.list(scope, "pretty", false).stripTrailing()));
  }

  private String timestamp() {
    return client.now("%F %T.%5N");
  }
}
