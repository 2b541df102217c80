package dev.skew.system.postgres.tools;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.YamlText;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.HttpService.Response;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.postgres.patroni.ClusterState;
import dev.skew.system.postgres.patroni.Patroni;
import dev.skew.world.topology.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * How one call of {@code patronictl} reaches the DCS and the members.
 *
 * @param host null for the bastion
 */
record PatroniClient(Site site, @Nullable NodeId host, Terminal terminal) {
  private static final int RETRY_SECONDS = 5;

  /** The real tool waits without a limit. */
  private static final int MAX_WAIT_SECONDS = 60;

  /** Reads the keys of a cluster from any server of the DCS, which needs no quorum. */
  Turn read(String scope, Function<ClusterView, Turn> then) {
    return terminal.step(() -> read(scope, then, 0));
  }

  private Turn read(String scope, Function<ClusterView, Turn> then, int waitedSeconds) {
    for (NodeId server : site.deployment().dcs().orElseThrow().servers()) {
      if (site.hosts().reach(host, server) != Hosts.Reach.ANSWERS) {
        log(
            "ERROR",
            "Failed to get list of machines from http://"
                + server.name()
                + ":2379/v3: MaxRetryError");
      }
    }
    Optional<ClusterState> keys = site.keys(host);
    if (keys.isEmpty()) {
      return retry("the DCS", waitedSeconds, waited -> read(scope, then, waited));
    }
    return then.apply(
        new ClusterView(
            scope.equals(ClusterState.SCOPE) ? keys.get() : new ClusterState(List.of())));
  }

  /** Continues once a member's API answers, or with empty if it refuses the connection. */
  Turn connect(String name, Function<Optional<MemberStatus>, Turn> then) {
    return terminal.step(() -> connect(name, then, 0));
  }

  private Turn connect(
      String name, Function<Optional<MemberStatus>, Turn> then, int waitedSeconds) {
    if (site.member(name)
        .filter(node -> site.reach(host, node) == Hosts.Reach.SILENT)
        .isPresent()) {
      return retry(name, waitedSeconds, waited -> connect(name, then, waited));
    }
    return then.apply(answering(name));
  }

  Optional<MemberStatus> answering(String name) {
    return site.member(name)
        .filter(node -> site.reach(host, node) == Hosts.Reach.ANSWERS)
        .map(node -> new MemberStatus(site, node, site.patroni(node).orElseThrow()));
  }

  /** A member that does for the tool what the real one writes to the DCS itself. */
  MemberStatus anyMember() {
    return site.deployment().members().stream()
        .flatMap(node -> answering(node.name()).stream())
        .min(Comparator.comparing(each -> site.keys(each.node()).isEmpty()))
        .orElseThrow(
            () -> terminal.error("in Skew, this change needs a member whose Patroni answers"));
  }

  /** Sends a request to a member. A refused connection ends the command. */
  Turn post(String name, String path, Map<String, ?> body, Function<Response, Turn> then) {
    return connect(
        name,
        member ->
            changes(member.orElseThrow(() -> terminal.error(refusal(name))), then)
                .serve("POST", path, YamlText.json(body)));
  }

  PatroniChanges changes(MemberStatus member, Function<Response, Turn> then) {
    return new PatroniChanges(
        member, response -> terminal.step(() -> then.apply(response.orElseThrow())));
  }

  /** Asks when an action should take place, and accepts only now. */
  void requireNow(String action, Optional<String> scheduled, boolean isForced) {
    String example =
        Dates.format(site.hosts().premises().dateNanos(host) + 60 * SimTime.MINUTE, "%FT%R");
    String question = "When should the %s take place (e.g. %s ) ".formatted(action, example);
    if (!scheduled
        .orElseGet(() -> isForced ? "now" : terminal.prompt(question, "now"))
        .equals("now")) {
      throw terminal.error("scheduling is not supported in Skew; use sleep");
    }
  }

  static String refusal(String name) {
    return "HTTPConnectionPool(host='%s', port=%s): Max retries exceeded (Connection refused)"
        .formatted(name, Patroni.PORT);
  }

  void log(String level, String message) {
    terminal.warn(now("%F %T,%3N") + " - " + level + " - " + message);
  }

  String now(String format) {
    return Dates.format(site.hosts().premises().dateNanos(host), format);
  }

  private Turn retry(String peer, int waitedSeconds, IntFunction<Turn> again) {
    if (waitedSeconds >= MAX_WAIT_SECONDS) {
      throw terminal.error(
          "no answer from %s; Skew stops waiting after %s s".formatted(peer, MAX_WAIT_SECONDS));
    }
    return terminal.sleep(RETRY_SECONDS, () -> again.apply(waitedSeconds + RETRY_SECONDS));
  }
}
