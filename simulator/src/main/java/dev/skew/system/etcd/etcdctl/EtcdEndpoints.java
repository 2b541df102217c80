package dev.skew.system.etcd.etcdctl;

import static java.util.stream.Collectors.joining;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.KvStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** {@code etcdctl endpoint status} and {@code hashkv}, which query the members sequentially. */
record EtcdEndpoints(EtcdClient client) {

  private record Hash(MemberStatus member, long hash, long revision, long compactedRevision) {}

  /** Runs a command on the endpoints, which {@code --cluster} takes from the member list. */
  static Turn onEndpoints(EtcdClient client, Function<EtcdClient, Turn> command) {
    if (!client.args().has("--cluster")) {
      return command.apply(client);
    }
    return client.responsiveMembers().stream()
        .filter(each -> !EtcdCluster.isLearner(each))
        .filter(
            each ->
                client.minor() < 5
                    || client.cluster().leaderWithQuorum(each.state().self()).isPresent())
        .findFirst()
        .map(
            server ->
                client.cluster().members(server).stream()
                    .filter(Member::isStarted)
                    .map(Member::clientUrl)
                    .toList())
        .map(endpoints -> command.apply(client.at(endpoints)))
        .orElseGet(
            () ->
                client.failAfterTimeout(
                    "Error: failed to fetch endpoints from etcd cluster member list: "
                        + EtcdClient.DEADLINE));
  }

  Turn status() {
    List<MemberStatus> statuses = new ArrayList<>();
    return queryEach(
        "status",
        (endpoint, member) -> {
          statuses.add(client.cluster().status(member, endpoint));
          return "";
        },
        () -> EtcdctlText.status(statuses, client.format(), client.minor()));
  }

  /** The hashes are equal where members have the same keys and values at the same revision. */
  Turn hashes() {
    long revision = client.number("--rev");
    List<Hash> results = new ArrayList<>();
    return queryEach(
        "hash",
        (endpoint, member) -> {
          KvStore store = member.store();
          String error =
              EtcdCluster.isLearner(member)
                  ? EtcdClient.LEARNER
                  : EtcdKeys.revisionError(store, revision);
          if (error.isEmpty()) {
            long at = revision == 0 ? store.revision() : revision;
            results.add(
                new Hash(
                    client.cluster().status(member, endpoint),
                    KvStore.hash(at, EtcdKeys.keysAt(store, revision)),
                    at,
                    store.compactedRevision() == 0 ? -1 : store.compactedRevision()));
          }
          return error;
        },
        () -> text(results));
  }

  private String text(List<Hash> hashes) {
    return switch (client.format()) {
      case SIMPLE ->
          hashes.stream().map(each -> String.join(", ", cells(each)) + "\n").collect(joining());
      case TABLE -> {
        AsciiTable table =
            client.minor() >= 6
                ? new AsciiTable("ENDPOINT", "HASH", "HASH REVISION")
                : new AsciiTable("ENDPOINT", "HASH");
        hashes.forEach(each -> table.add(cells(each)));
        yield table.toString();
      }
      case JSON -> hashes.stream().map(EtcdEndpoints::json).collect(joining(",", "[", "]\n"));
      case FIELDS -> hashes.stream().map(EtcdEndpoints::fields).collect(joining());
    };
  }

  private List<String> cells(Hash each) {
    return Stream.of(each.member().endpoint(), each.hash(), each.revision())
        .limit(client.minor() >= 6 ? 3 : 2)
        .map(Object::toString)
        .toList();
  }

  private static String json(Hash each) {
    return "{\"Endpoint\":\"%s\",\"HashKV\":{%s,\"hash\":%d,\"compact_revision\":%d}}"
        .formatted(
            each.member().endpoint(),
            EtcdctlText.header(each.member()),
            each.hash(),
            each.compactedRevision());
  }

  private static String fields(Hash each) {
    return Fields.header(each.member(), each.member().revision())
            .text("Endpoint", each.member().endpoint())
            .add("Hash", each.hash())
        + "\n";
  }

  /**
   * Queries each endpoint in turn, waiting for its response or the timeout.
   *
   * @param request returns the member's error, or an empty string
   */
  private Turn queryEach(
      String subject, BiFunction<String, EtcdServer, String> request, Supplier<String> output) {
    StringBuilder errors = new StringBuilder();
    int timeouts = 0;
    for (String endpoint : client.endpoints()) {
      String error =
          client
              .responsiveMember(endpoint)
              .map(member -> request.apply(endpoint, member))
              .orElse(EtcdClient.DEADLINE);
      if (error.equals(EtcdClient.DEADLINE)) {
        errors.append(
            client.warning(++timeouts, "passthrough:///" + endpoint, client.dialError(endpoint)));
      }
      if (!error.isEmpty()) {
        errors.append(
            "Failed to get the %s of endpoint %s (%s)\n".formatted(subject, endpoint, error));
      }
    }
    return client.afterTimeouts(
        timeouts, new ShellAnswer(output.get(), errors.toString(), errors.isEmpty() ? 0 : 1));
  }
}
