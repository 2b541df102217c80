package dev.skew.system.etcd.etcdctl;

import static dev.skew.system.etcd.etcdctl.Etcdctl.GLOBAL;

import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Turn;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A command of etcdctl or etcdutl.
 *
 * @param name one or two words
 * @param options including the global ones
 */
record Subcommand(String name, Options options, Function<EtcdClient, Turn> body) {

  static final Subcommand SNAPSHOT_STATUS =
      new Subcommand("snapshot status", GLOBAL, client -> new EtcdSnapshots(client).status());

  static final Subcommand SNAPSHOT_RESTORE =
      new Subcommand(
          "snapshot restore",
          GLOBAL
              .values(
                  "--data-dir",
                  "--name",
                  "--initial-cluster",
                  "--initial-cluster-token",
                  "--initial-advertise-peer-urls",
                  "--bump-revision")
              .flags("--mark-compacted", "--skip-hash-check")
              .unsupported("--wal-dir"),
          client -> new EtcdSnapshots(client).restore());

  static final Subcommand VERSION =
      new Subcommand(
          "version",
          GLOBAL,
          client ->
              Turn.print(
                  "%s version: %s\nAPI version: 3.%d"
                      .formatted(
                          client.call().tool(),
                          client.cluster().toolVersion(client.host()).toString().substring(1),
                          client.minor())));

  static final List<Subcommand> ETCDCTL =
      List.of(
          onEndpoints("endpoint status", GLOBAL, client -> new EtcdEndpoints(client).status()),
          onEndpoints("endpoint health", GLOBAL, EtcdHealth::run),
          onEndpoints(
              "endpoint hashkv",
              GLOBAL.values("--rev"),
              client -> new EtcdEndpoints(client).hashes()),
          new Subcommand(
              "member list",
              GLOBAL.values("--consistency"),
              client -> new EtcdMembers(client).list()),
          new Subcommand(
              "member add",
              GLOBAL.values("--peer-urls").flags("--learner"),
              client -> new EtcdMembers(client).add()),
          new Subcommand("member remove", GLOBAL, client -> new EtcdMembers(client).remove()),
          new Subcommand("member promote", GLOBAL, client -> new EtcdMembers(client).promote()),
          new Subcommand(
              "member update",
              GLOBAL.values("--peer-urls"),
              client -> new EtcdMembers(client).update()),
          new Subcommand("move-leader", GLOBAL, client -> new EtcdMembers(client).moveLeader()),
          new Subcommand(
              "get",
              GLOBAL
                  .values("--consistency", "--limit", "--rev", "--order", "--sort-by")
                  .flags(
                      "--prefix", "--from-key", "--keys-only", "--print-value-only", "--count-only")
                  .unsupported("--min-mod-rev --max-mod-rev --min-create-rev --max-create-rev"),
              client -> new EtcdKeys(client).get()),
          new Subcommand(
              "watch",
              GLOBAL
                  .values("--rev")
                  .flags("--prefix", "--prev-kv")
                  .unsupported("-i --interactive --progress-notify"),
              client -> new EtcdKeys(client).watch()),
          new Subcommand(
              "put",
              GLOBAL
                  .values("--lease")
                  .flags("--prev-kv")
                  .unsupported("--ignore-value --ignore-lease"),
              client -> new EtcdWrites(client).put()),
          new Subcommand(
              "del",
              GLOBAL.flags("--prefix", "--from-key", "--prev-kv", "--range"),
              client -> new EtcdWrites(client).delete()),
          new Subcommand(
              "make-mirror",
              GLOBAL
                  .values("--prefix", "--dest-cacert", "--dest-cert", "--dest-key")
                  .flags("--dest-insecure-transport")
                  .unsupported(
                      "--dest-prefix --no-dest-prefix --dest-user --dest-password --rev --max-txn-ops"),
              client -> new EtcdWrites(client).mirror()),
          new Subcommand("lease list", GLOBAL, client -> new EtcdLeases(client).list()),
          new Subcommand(
              "lease timetolive",
              GLOBAL.flags("--keys"),
              client -> new EtcdLeases(client).timeToLive()),
          new Subcommand("lease grant", GLOBAL, client -> new EtcdLeases(client).grant()),
          new Subcommand("lease revoke", GLOBAL, client -> new EtcdLeases(client).revoke()),
          new Subcommand("alarm list", GLOBAL, client -> new EtcdMaintenance(client).alarm(false)),
          new Subcommand("alarm disarm", GLOBAL, client -> new EtcdMaintenance(client).alarm(true)),
          new Subcommand(
              "compaction",
              GLOBAL.flags("--physical"),
              client -> new EtcdMaintenance(client).compact()),
          onEndpoints(
              "defrag",
              GLOBAL.unsupported("--data-dir"),
              client -> new EtcdMaintenance(client).defragment()),
          new Subcommand("snapshot save", GLOBAL, client -> new EtcdSnapshots(client).save()),
          SNAPSHOT_STATUS,
          SNAPSHOT_RESTORE,
          VERSION);

  static final List<Subcommand> ETCDUTL = List.of(SNAPSHOT_STATUS, SNAPSHOT_RESTORE, VERSION);

  List<String> words() {
    return List.of(name.split(" ", -1));
  }

  /** cobra accepts the start of a command's name, such as {@code compact}, if it is unique. */
  boolean matches(List<String> operands) {
    List<String> words = words();
    return operands.size() >= words.size()
        && IntStream.range(0, words.size()).allMatch(i -> words.get(i).startsWith(operands.get(i)));
  }

  private static Subcommand onEndpoints(
      String name, Options options, Function<EtcdClient, Turn> body) {
    return new Subcommand(
        name, options.flags("--cluster"), client -> EtcdEndpoints.onEndpoints(client, body));
  }
}
