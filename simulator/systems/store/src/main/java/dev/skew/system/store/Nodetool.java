package dev.skew.system.store;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Tool;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.topology.NodeId;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Cassandra's {@code nodetool}, for the quorum store. */
record Nodetool(Hosts hosts) implements Tool {

  private static final String USAGE =
      """
      nodetool [-h NODE] status|ring [-r] [KEYSPACE]
      nodetool describering KEYSPACE
      nodetool info|describecluster|gossipinfo|netstats|version
      nodetool tpstats|proxyhistograms|compactionstats
      nodetool tablestats|tablehistograms [KEYSPACE]
      nodetool getendpoints KEYSPACE data KEY   each keyspace has the one table data
      nodetool repair [-pr] [--full] [KEYSPACE]
      nodetool rebuild [DATACENTER]         fetch the rows of this node from the others
      nodetool flush|compact [KEYSPACE]
      nodetool statusautocompaction|enableautocompaction|disableautocompaction
      nodetool getcompactionthroughput|setcompactionthroughput [MIB_PER_SECOND]
      nodetool statushandoff|enablehandoff|disablehandoff
      nodetool gettimeout|settimeout read|write [MILLISECONDS]
      nodetool statusbinary|statusgossip
      nodetool listsnapshots|clearsnapshot --all   a node has no snapshots
      nodetool drain                        flush, and stop serving until a restart
      nodetool decommission [-f]            leave the ring if the store is like Cassandra; otherwise quarantine this node
      nodetool removenode HOST_ID|status    give the ranges of a dead node to the others
      nodetool join                         release this node from quarantine
      nodetool listsiblings                 unresolved conflicts (not in Cassandra)
      nodetool mergesiblings [--keep newest|union|longest|NODE] [KEYSPACE [KEY]]   (not in Cassandra)
      """;

  private static final Options OPTIONS =
      Options.gnu("nodetool")
          .values("-h --host", "-p --port", "-u --username", "-pw --password", "--keep")
          .flags(
              "-r --resolve-ip",
              "-pr --partitioner-range",
              "-full --full",
              "-seq --sequential",
              "-H --human-readable",
              "-f --force",
              "--all")
          .unsupported(
              "-F --format -dc --in-dc -local --in-local-dc -hosts --in-hosts -st --start-token -et --end-token -j --job-threads -s --split-output -T --tokens -pp --print-port");

  static final ToolSpec SPEC =
      new ToolSpec(
              "nodetool",
              "inspect and maintain a node of the quorum store",
              USAGE,
              StoreSystem.ROLE,
              shell -> new Nodetool(shell.hosts()))
          .completing(OPTIONS);

  private static final Set<String> UNSUPPORTED = // never iterated
      Set.of(
          "bootstrap",
          "cleanup",
          "datapaths",
          "disablebackup",
          "enablebackup",
          "getconcurrentcompactors",
          "getmaxhintwindow",
          "getsstables",
          "gettraceprobability",
          "import",
          "invalidaterowcache",
          "rangekeysample",
          "rebuild_index",
          "reloadssl",
          "resetlocalschema",
          "setcachecapacity",
          "setconcurrentcompactors",
          "sethintedhandoffthrottlekb",
          "setmaxhintwindow",
          "settraceprobability",
          "sjk",
          "statusbackup",
          "clientstats",
          "compactionhistory",
          "disablebinary",
          "disablegossip",
          "enablebinary",
          "enablegossip",
          "failuredetector",
          "garbagecollect",
          "gcstats",
          "getlogginglevels",
          "getstreamthroughput",
          "invalidatekeycache",
          "listpendinghints",
          "move",
          "pausehandoff",
          "refresh",
          "repair_admin",
          "resumehandoff",
          "scrub",
          "setlogginglevel",
          "setstreamthroughput",
          "snapshot",
          "stop",
          "stopdaemon",
          "toppartitions",
          "upgradesstables",
          "verify");

  @Override
  public Turn run(Call call) {
    return OPTIONS.run(
        call, args -> args.operand(0).matches("|help") ? Turn.print(USAGE) : connect(call, args));
  }

  private Turn connect(Call call, Arguments args) throws OptionException {
    NodeId localNode = call.host();
    String host = args.value("-h", "127.0.0.1");
    boolean isLocal = host.equals("127.0.0.1") || host.equals("localhost");
    if (isLocal && localNode == null) {
      throw args.error("no node specified; use -h NODE, or run it on the node");
    }
    Machine machine =
        isLocal && localNode != null ? hosts.machine(localNode) : hosts.named(host).orElse(null);
    long port = args.number("-p", 7199);
    Hosts.Reach reach =
        machine == null ? null : hosts.reach(localNode, machine.id(), StorePorts.JMX);
    if (machine != null
        && reach == Hosts.Reach.ANSWERS
        && port == 7199
        && machine.process() instanceof StoreServer server) {
      try {
        return run(new NodetoolSession(hosts, machine.id(), server, args));
      } catch (OptionException e) {
        return Turn.fail(1, e.getMessage() + "\nSee 'nodetool help' or 'nodetool help <command>'.");
      }
    }
    String cause = causeOf(reach, host);
    throw args.error("Failed to connect to '%s:%d' - %s.".formatted(host, port, cause));
  }

  private static String causeOf(Hosts.@Nullable Reach reach, String host) {
    if (reach == null) {
      return "UnknownHostException: '" + host + "'";
    }
    return reach == Hosts.Reach.SILENT
        ? "ConnectException: 'Connection timed out'"
        : "ConnectException: 'Connection refused'";
  }

  private static Turn run(NodetoolSession session) throws OptionException {
    String command = session.args().operand(0);
    Optional<String> report = new RingReports(session).of(command);
    if (report.isEmpty()) {
      report = new StorageReports(session).of(command);
    }
    if (report.isPresent()) {
      return Turn.print(report.get());
    }
    return new NodetoolChanges(session)
        .of(command)
        .orElseThrow(
            () ->
                session
                    .args()
                    .error(
                        UNSUPPORTED.contains(command)
                            ? command + " is not supported in the simulation; see nodetool help"
                            : "Found unexpected parameters: [" + command + "]"));
  }
}
