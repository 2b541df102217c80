package dev.skew.system.etcd.etcdctl;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Hazard;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Tool;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.world.topology.NodeId;

/** {@code chown}, for the data directory of a member. */
record Chown(EtcdCluster cluster) implements Tool {

  private static final Options OPTIONS =
      Options.gnu("chown").flags("-R --recursive").unsupported("-c -f -v -h --reference --from");

  @Override
  public Turn run(Call call) {
    return OPTIONS.run(call, args -> run(call, args));
  }

  private Turn run(Call call, Arguments args) {
    NodeId host = call.host();
    if (host == null
        || !cluster.hasTools(host)
        || !(args.has("-R") || cluster.site().software(host).isEmpty())
        || args.operands().size() != 2
        || !args.operand(0).matches("etcd(:(etcd)?)?|root(:(root)?)?")
        || !VirtualFiles.resolve(call, args.operand(1)).equals(DataFiles.DIRECTORY)) {
      return Turn.fail(
          1,
          "chown: not supported; Skew simulates only chown -R etcd:etcd %s on a member"
              .formatted(DataFiles.DIRECTORY));
    }
    if (cluster.site().dataOwner(host) == DataOwner.NONE) {
      return Turn.fail(
          1, "chown: cannot access '" + args.operand(1) + "': No such file or directory");
    }
    if (!call.isRoot()) {
      return Turn.fail(
          1, "chown: changing ownership of '" + args.operand(1) + "': Operation not permitted");
    }
    DataOwner owner = args.operand(0).startsWith("etcd") ? DataOwner.ETCD : DataOwner.ROOT;
    if (owner == cluster.site().dataOwner(host)) {
      return Turn.print("");
    }
    Hazard lockout =
        Hazard.minor(
            host.name(),
            "gave " + DataFiles.DIRECTORY + " to root",
            "the member cannot open its data at its next start");
    return owner == DataOwner.ROOT ? lockout.after(change(host, owner)) : change(host, owner);
  }

  static Turn change(NodeId host, DataOwner owner) {
    return Acts.of(chaos(new EtcdAction.Chown(owner)).on(host), "", "chown: ");
  }
}
