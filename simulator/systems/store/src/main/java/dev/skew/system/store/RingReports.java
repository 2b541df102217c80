package dev.skew.system.store;

import static dev.skew.system.store.NodetoolSession.hostId;
import static dev.skew.system.store.NodetoolSession.size;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.KubeNode;
import dev.skew.rehearse.shell.Columns;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.quorum.HashRing;
import dev.skew.world.quorum.KeyspaceSettings;
import dev.skew.world.quorum.OpenConflict;
import dev.skew.world.quorum.StorageStatus;
import dev.skew.world.quorum.StoreCounters;
import dev.skew.world.quorum.StoreCounters.Counter;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The nodetool reports about a node and its peers, with liveness as that node sees it. */
record RingReports(NodetoolSession session) {

  Optional<String> of(String command) throws OptionException {
    return Optional.ofNullable(
        switch (command) {
          case "status" -> status();
          case "ring" -> ring();
          case "describering" -> ranges();
          case "info" -> info();
          case "version" -> "ReleaseVersion: " + release(session.id());
          case "describecluster" -> cluster();
          case "gossipinfo" -> gossip();
          case "netstats" -> netstats();
          case "getendpoints" -> endpoints();
          case "statusbinary" -> session.server().isServing() ? "running" : "not running";
          case "statusgossip" -> session.server().isDrained() ? "not running" : "running";
          case "statushandoff" ->
              "Hinted handoff is "
                  + (session.node().status().isHandoffEnabled() ? "running" : "not running");
          case "listsnapshots" -> "Snapshot Details: \nThere are no snapshots";
          case "clearsnapshot" -> clearSnapshots();
          case "listsiblings" -> siblings();
          default -> null;
        });
  }

  private String clearSnapshots() throws OptionException {
    if (!session.args().has("--all")) {
      throw session.args().error("Specify snapshot name or --all");
    }
    return "Requested clearing snapshot(s) for [all keyspaces] with [all snapshots]";
  }

  private List<NodeId> members() {
    return session.members();
  }

  private boolean isDown(NodeId member) {
    return !member.equals(session.id()) && session.node().suspects().contains(member);
  }

  private boolean isQuarantined(NodeId member) {
    return session.node().quarantined().contains(member);
  }

  private String region(NodeId member) {
    return session.hosts().machine(member).region().name();
  }

  private String release(NodeId member) {
    return session
        .deployment()
        .software(member)
        .node()
        .revision()
        .version()
        .toString()
        .substring(1);
  }

  private String address(NodeId member) {
    return session.args().has("-r") ? member.name() : KubeNode.address(member);
  }

  /** Gossip does not carry the load here, so it is unknown for a node that seems down. */
  private String load(NodeId member) {
    StoreNode node = session.deployment().software(member).node();
    return isDown(member) || !session.settings().engine().isEnabled()
        ? "?"
        : size(node.storage().tables().stream().mapToLong(StorageStatus.Table::liveBytes).sum());
  }

  /** The distinct replication factors of the selected keyspaces. */
  private List<Integer> replicationFactors() throws OptionException {
    return session.keyspaces().stream()
        .map(each -> session.settings().keyspaces().get(each).replication().copies())
        .distinct()
        .toList();
  }

  private String owns(NodeId member, List<Integer> factors, String format) {
    return factors.size() == 1
        ? String.format(
            Locale.ROOT,
            format,
            100 * session.deployment().plan().ring().ownership(member, factors.get(0)))
        : "?";
  }

  private String ring() throws OptionException {
    HashRing ring = session.deployment().plan().ring();
    List<Integer> factors = replicationFactors();
    Map<NodeId, String> ownership = new TreeMap<>();
    members().forEach(each -> ownership.put(each, owns(each, factors, "%.2f%%")));
    StringBuilder text = new StringBuilder();
    for (String region : members().stream().map(this::region).distinct().toList()) {
      Columns table = new Columns("Address", "Rack", "Status", "State", "Load", "Owns", "Token");
      for (int range = 0; range < ring.rangeCount(); range++) {
        NodeId owner = ring.replicasOfRange(range, 1).get(0);
        if (region(owner).equals(region)) {
          table.add(
              address(owner),
              "rack1",
              isDown(owner) ? "Down" : "Up",
              isQuarantined(owner) ? "Leaving" : "Normal",
              load(owner),
              ownership.getOrDefault(owner, "?"),
              Long.toString(ring.token(range)));
        }
      }
      text.append("\nDatacenter: " + region + "\n==========\n" + table.render(7));
    }
    return text.toString();
  }

  private String ranges() throws OptionException {
    if (session.args().operand(1).isEmpty()) {
      throw session.args().error("describering requires a keyspace");
    }
    HashRing ring = session.deployment().plan().ring();
    int replicationFactor = replicationFactors().get(0);
    StringBuilder text = new StringBuilder("TokenRange: \n");
    for (int range = 0; range < ring.rangeCount(); range++) {
      text.append(
          "\tTokenRange(start_token:%s, end_token:%s, endpoints:%s)\n"
              .formatted(
                  ring.token(Math.floorMod(range - 1, ring.rangeCount())),
                  ring.token(range),
                  ring.replicasOfRange(range, replicationFactor).stream()
                      .map(this::address)
                      .toList()));
    }
    return text.toString();
  }

  private String status() throws OptionException {
    List<Integer> factors = replicationFactors();
    StringBuilder text = new StringBuilder();
    for (String region : members().stream().map(this::region).distinct().toList()) {
      Columns table =
          new Columns(
              "--  Address",
              "Load",
              "Tokens",
              factors.size() == 1 ? "Owns (effective)" : "Owns",
              "Host ID",
              "Rack");
      for (NodeId member :
          members().stream().filter(each -> region(each).equals(region)).toList()) {

        table.add(
            (isDown(member) ? "D" : "U")
                + (isQuarantined(member) ? "L  " : "N  ")
                + address(member),
            load(member),
            String.valueOf(session.settings().vnodes()),
            owns(member, factors, "%.1f%%"),
            hostId(member),
            "rack1");
      }
      String title = "Datacenter: " + region;
      text.append(
          title
              + "\n"
              + "=".repeat(title.length())
              + "\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving\n"
              + table.render(6)
              + "\n");
    }
    return factors.size() == 1
        ? text.toString()
        : text
            + "Note: Non-system keyspaces don't have the same replication settings, effective ownership information is meaningless";
  }

  private String info() {
    NodeId self = session.id();
    NodeHandle process = Objects.requireNonNull(session.hosts().machine(self).handle());
    long startNanos = process.startedNanos();
    long heapBytes = process.usage().residentBytes() - StoreServer.NON_HEAP_BYTES;
    long uptimeNanos = session.deployment().monotonicNanos(self) - startNanos;
    StoreCounters counters = session.node().counters();
    return """
        ID                     : %1$s
        Gossip active          : %2$b
        Native Transport active: %10$b
        Load                   : %3$s
        Uptime (seconds)       : %4$d
        Heap Memory (MB)       : %9$s / -
        Data Center            : %5$s
        Rack                   : rack1
        Exceptions             : %6$d
        Key Cache              : %7$d hits, %8$d requests
        """
        .formatted(
            hostId(self),
            !session.server().isDrained(),
            load(self),
            uptimeNanos / SimTime.SECOND,
            region(self),
            counters.get(Counter.FLUSHES_FAILED),
            counters.get(Counter.KEY_CACHE_HITS),
            counters.get(Counter.KEY_CACHE_REQUESTS),
            String.format(Locale.ROOT, "%.2f", (double) heapBytes / (1 << 20)),
            session.server().isServing());
  }

  private String cluster() {
    Map<String, List<String>> versions = new TreeMap<>();
    members()
        .forEach(
            each ->
                versions
                    .computeIfAbsent(
                        isDown(each) ? "UNREACHABLE" : release(each), name -> new ArrayList<>())
                    .add(address(each)));
    long down = members().stream().filter(this::isDown).count();
    StringBuilder text =
        new StringBuilder("Cluster Information:\n\tName: store\n\nStats for all nodes:\n");
    text.append(
        "\tLive: %d\n\tLeaving: %d\n\tUnreachable: %d\n\nDatabase versions:\n"
            .formatted(
                members().size() - down,
                members().stream().filter(this::isQuarantined).count(),
                down));
    versions.forEach((version, nodes) -> text.append("\t" + version + ": " + nodes + "\n"));
    text.append("\nKeyspaces:\n");
    for (KeyspaceSettings each : session.settings().keyspaces()) {
      text.append(
          "\t%s -> Replication class: SimpleStrategy {replication_factor=%d}\n"
              .formatted(each.name(), each.replication().copies()));
    }
    return text.toString();
  }

  private String gossip() {
    return members().stream()
        .map(
            each ->
                "%s/%s\n  heartbeat:%d\n  STATUS:%s\n  DC:%s\n  RACK:rack1\n%s  HOST_ID:%s\n"
                    .formatted(
                        each,
                        KubeNode.address(each),
                        session.node().heartbeatOf(each),
                        isQuarantined(each) ? "LEFT" : "NORMAL",
                        region(each),
                        isDown(each) ? "" : "  RELEASE_VERSION:" + release(each) + "\n",
                        hostId(each)))
        .collect(Collectors.joining());
  }

  private String netstats() {
    StoreCounters counters = session.node().counters();
    return "Mode: %s\n%s\nRead Repair Statistics:\nMismatch (Blocking): %d\nMismatch (Background): %d\n"
        .formatted(
            mode(),
            session.node().status().isRepairing()
                ? "Repair in progress."
                : "Not sending any streams.",
            counters.get(Counter.READ_REPAIRS_BLOCKING),
            counters.get(Counter.READ_REPAIRS_BACKGROUND));
  }

  private String mode() {
    if (!session.server().isServing()) {
      return session.server().isDrained() ? "DRAINED" : "JOINING";
    }
    return isQuarantined(session.id()) ? "DECOMMISSIONED" : "NORMAL";
  }

  private String endpoints() throws OptionException {
    String key = session.args().operand(3);
    if (key.isEmpty()) {
      throw session
          .args()
          .error("getendpoints requires keyspace, table and partition key arguments");
    }
    String prefix = session.keyspace(session.keyspaces().get(0)) + ":";
    return session.deployment().plan().owners(key.startsWith(prefix) ? key : prefix + key).stream()
        .map(this::address)
        .collect(Collectors.joining("\n"));
  }

  private String siblings() {
    List<OpenConflict> open = session.node().openConflicts();
    Columns table = new Columns("Key", "Siblings", "Merge");
    open.forEach(
        each ->
            table.add(
                each.entity(),
                String.valueOf(each.versions().size()),
                each.isManual() ? "manual" : "automatic"));
    return open.isEmpty()
        ? "This node is responsible for no unresolved conflicts."
        : table.render(3);
  }
}
