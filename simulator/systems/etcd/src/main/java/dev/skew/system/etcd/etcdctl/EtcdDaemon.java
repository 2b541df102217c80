package dev.skew.system.etcd.etcdctl;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Tool;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.system.etcd.server.MemberId;
import dev.skew.world.topology.NodeId;

/** {@code etcd} started manually, which is only needed for {@code --force-new-cluster}. */
record EtcdDaemon(EtcdCluster cluster) implements Tool {

  private static final Options OPTIONS =
      Options.cobra("etcd")
          .flags(
              "--force-new-cluster", "--version", "--client-cert-auth", "--peer-client-cert-auth")
          .values(
              "--data-dir",
              "--name",
              "--listen-client-urls",
              "--listen-peer-urls",
              "--advertise-client-urls",
              "--initial-advertise-peer-urls",
              "--initial-cluster",
              "--initial-cluster-state",
              "--initial-cluster-token",
              "--cert-file",
              "--key-file",
              "--trusted-ca-file",
              "--peer-cert-file",
              "--peer-key-file",
              "--peer-trusted-ca-file",
              "--logger")
          .unsupported(
              "--config-file --wal-dir --quota-backend-bytes --auto-compaction-retention --auto-compaction-mode --snapshot-count --heartbeat-interval --election-timeout");

  @Override
  public Turn run(Call call) {
    return OPTIONS.run(call, args -> run(call, args));
  }

  private Turn run(Call call, Arguments args) {
    NodeId host = call.host();
    if (args.has("--version")) {
      return Turn.print("etcd Version: " + cluster.toolVersion(host).toString().substring(1));
    }
    if (host == null) {
      return Turn.fail(1, "etcd: run it on a member, as in ssh etcd-0 etcd --force-new-cluster");
    }
    if (cluster.server(host).isPresent()) {
      return Turn.fail(1, "etcdmain: listen tcp 0.0.0.0:2380: bind: address already in use");
    }
    if (!args.has("--force-new-cluster")
        && !call.variable("ETCD_FORCE_NEW_CLUSTER", "").equals("true")) {
      return CommandError.unsupported("running etcd in the foreground; use systemctl start etcd")
          .turn();
    }
    if (!VirtualFiles.resolve(call, args.value("--data-dir", call.variable("ETCD_DATA_DIR", ".")))
        .equals(DataFiles.DIRECTORY)) {
      return CommandError.unsupported(
              "another data directory; add --data-dir=" + DataFiles.DIRECTORY)
          .turn();
    }
    return Acts.of(
        chaos(new EtcdAction.ForceNewCluster(/* isOffline= */ true)).on(host),
        outcome ->
            outcome.isDone()
                ? Turn.fail(
                    0,
                    "etcdserver: forcing restart of member "
                        + MemberId.of(host, cluster.site().software(host).identity().generation())
                        + "\nskew: etcd has removed all other members and was interrupted; a real one runs until Ctrl-C. Continue with systemctl start etcd")
                : Turn.fail(1, "etcd: " + outcome.said()));
  }
}
