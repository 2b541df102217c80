package dev.skew.system.postgres.tools;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.HttpService.Response;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.postgres.patroni.DynamicConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * {@code patronictl restart}, {@code reload} and {@code reinit}. A member's refusal does not change
 * the exit code.
 */
record MemberCommands(PatroniClient client, Arguments args) {
  private static final int POLL_SECONDS = 2;

  Turn restart(ClusterView view) {
    List<String> members = select(view, args.value("-r", "any"), /* isAllByDefault= */ true);
    client.requireNow("restart", args.value("--scheduled"), args.has("--force"));
    confirm("restart", members);
    if (!args.has("--force")
        && !terminal()
            .prompt("Restart if the PostgreSQL version is less than provided (e.g. 9.5.2) ", "")
            .isEmpty()) {
      throw terminal().error("a condition on the version is not supported in Skew");
    }
    Map<String, Boolean> body = args.has("--pending") ? Map.of("restart_pending", true) : Map.of();
    return Steps.each(
        args.has("--any") ? members.subList(0, 1) : members,
        name ->
            client.post(
                name,
                "/restart",
                body,
                response ->
                    report("restart", name, response, "Success: restart on member " + name)));
  }

  Turn reload(ClusterView view) {
    List<String> members = select(view, args.value("-r", "any"), /* isAllByDefault= */ true);
    confirm("reload", members);
    long seconds =
        view.keys().config().map(DynamicConfig::loopWaitNanos).orElse(0L) / SimTime.SECOND;
    String accepted =
        "Reload request received for member %s and will be processed within "
            + seconds
            + " seconds";
    return Steps.each(
        members,
        name ->
            client.post(
                name,
                "/reload",
                Map.of(),
                response -> report("reload", name, response, accepted.replace("%s", name))));
  }

  Turn reinit(ClusterView view) {
    List<String> members = new ArrayList<>(select(view, "replica", /* isAllByDefault= */ false));
    if (members.isEmpty() && !args.has("--force")) {
      List<String> replicas = view.names("replica");
      members.add(
          terminal()
              .prompt(
                  "Which member do you want to reinitialize [" + String.join(", ", replicas) + "]?",
                  ""));
      if (!replicas.containsAll(members)) {
        throw terminal().error(members.get(0) + " is not a member of cluster");
      }
    }
    confirm("reinitialize", members);
    return Steps.each(
        members,
        name ->
            client.post(
                name, "/reinitialize", Map.of(), response -> onReinitializing(name, response)));
  }

  private Turn onReinitializing(String name, Response response) {
    Turn reported =
        report("reinitialize", name, response, "Success: reinitialize for member " + name);
    if (response.status() != 200 || !args.has("--wait")) {
      return reported;
    }
    terminal().print("Waiting for reinitialize to complete on: " + name + "\n");
    return awaitCopy(name);
  }

  private Turn awaitCopy(String name) {
    return terminal()
        .sleep(
            POLL_SECONDS,
            () ->
                client.connect(
                    name,
                    member ->
                        member
                                .orElseThrow(() -> terminal().error(PatroniClient.refusal(name)))
                                .patroni()
                                .state()
                                .equals("creating replica")
                            ? awaitCopy(name)
                            : terminal().finish("Reinitialize is completed on: " + name)));
  }

  /** Prints the cluster, and returns the named members that have a role. */
  private List<String> select(ClusterView view, String role, boolean isAllByDefault) {
    List<String> named = args.operandsFrom(1);
    List<String> candidates = view.names(role);
    if (named.isEmpty() && candidates.isEmpty()) {
      throw terminal().error(args.operand(0) + " cluster doesn't have any members");
    }
    terminal().print(view.list(args.operand(0), "pretty", /* isExtended= */ false));
    List<String> members =
        candidates.stream()
            .filter(name -> named.isEmpty() ? isAllByDefault : named.contains(name))
            .toList();
    if (members.isEmpty() && !named.isEmpty()) {
      throw terminal().error("No " + role + " among provided members");
    }
    return members;
  }

  private void confirm(String action, List<String> members) {
    String question =
        "Are you sure you want to %s members %s?".formatted(action, String.join(", ", members));
    if (!args.has("--force") && !terminal().confirm(question)) {
      throw terminal().error("Aborted " + action);
    }
  }

  private Turn report(String action, String name, Response response, String success) {
    return terminal()
        .finish(
            response.status() < 400
                ? success
                : "Failed: %s for member %s, status code=%s, (%s)"
                    .formatted(action, name, response.status(), response.body()));
  }

  private Terminal terminal() {
    return client.terminal();
  }
}
