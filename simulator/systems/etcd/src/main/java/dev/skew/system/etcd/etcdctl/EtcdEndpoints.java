package dev.skew.system.etcd.etcdctl;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.KvStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** {@code etcdctl endpoint status} and {@code hashkv}, which query the members sequentially. */
record EtcdEndpoints(EtcdClient client) {

  private record Hash(MemberStatus member, long hash, long revision, long compactedRevision) {
    List<String> cells() {
      return List.of(member.endpoint(), String.valueOf(hash), String.valueOf(revision));
    }

    Json json() {
      Json response = Json.header(member, member.revision()).add("hash", hash);
      return new Json()
          .add("Endpoint", member.endpoint())
          .add("HashKV", response.add("compact_revision", compactedRevision));
    }

    Fields fields() {
      return Fields.header(member, member.revision())
          .text("Endpoint", member.endpoint())
          .add("Hash", hash);
    }
  }

  /** Runs a command on the endpoints, which {@code --cluster} takes from the member list. */
  static Turn onEndpoints(EtcdClient client, Function<EtcdClient, Turn> command) {
    if (!client.args().has("--cluster")) {
      return command.apply(client);
    }
    Optional<EtcdServer> server =
        client
            .responsiveVoters()
            .filter(each -> client.minor() < 5 || client.leaderOf(each).isPresent())
            .findFirst();
    if (server.isEmpty()) {
      String error = "Error: failed to fetch endpoints from etcd cluster member list: ";
      return client.afterTimeouts(1, ShellAnswer.failure(1, error + EtcdClient.DEADLINE));
    }
    List<Member> members = client.cluster().members(server.get());
    return command.apply(
        client.at(members.stream().filter(Member::isStarted).map(Member::clientUrl).toList()));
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
    int columns = client.minor() >= 6 ? 3 : 2;
    List<String> titles = List.of("ENDPOINT", "HASH", "HASH REVISION").subList(0, columns);
    return client
        .format()
        .list(hashes, titles, each -> each.cells().subList(0, columns), Hash::json, Hash::fields);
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
