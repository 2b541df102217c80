package dev.skew.system.host;

import static dev.skew.observe.table.TableSchema.flag;
import static dev.skew.observe.table.TableSchema.number;
import static dev.skew.observe.table.TableSchema.real;
import static dev.skew.observe.table.TableSchema.text;
import static dev.skew.observe.table.TableSchema.time;

import dev.skew.observe.table.Machine;
import dev.skew.observe.table.RowStore;
import dev.skew.observe.table.Table;
import dev.skew.observe.table.TableAgent;
import dev.skew.observe.table.TableSchema;
import dev.skew.world.clock.NtpPeerStatus;
import dev.skew.world.clock.TimeProgram;
import dev.skew.world.node.TimeDaemon;
import java.util.List;

/** Fills {@code ntp_metrics} with each machine's {@code ntpq -p} status. */
final class TimeAgent implements TableAgent {

  private static final TableSchema SCHEMA =
      TableSchema.of(
          "ntp_metrics",
          "NTP daemon status of each node (ntpq -p) for its selected server, or for"
              + " its first server if none is selected.",
          time("time", "poll time"),
          text("node_id", "node name"),
          real("offset_ms", "server time minus local time; positive if the local clock is behind"),
          real("jitter_ms", "variation of recent offsets"),
          real("delay_ms", "round-trip time to the server"),
          text("server", "NTP server name"),
          number("stratum", "stratum of the node; 16 while unsynchronized"),
          text("reach", "last eight polls as an octal bit mask; 377 if all succeeded"),
          real("frequency_ppm", "frequency correction applied by the daemon"),
          flag("is_synchronized", "whether the clock is synchronized"));

  private final RowStore rows = new RowStore(SCHEMA);

  @Override
  public List<Table> tables() {
    return List.of(rows);
  }

  @Override
  public void sample(Machine machine, long atNanos, long nowNanos) {
    TimeDaemon daemon = machine.timeDaemon();
    if (daemon == null) {
      return;
    }
    List<NtpPeerStatus> peers = daemon.peers();
    if (peers.isEmpty()) {
      return;
    }
    NtpPeerStatus peer = selectedPeer(peers);
    int stratum = daemon.program().stratum();
    rows.time(nowNanos)
        .text(machine.id().name())
        .real(peer.filtered().offsetMillis())
        .real(peer.filtered().jitterMillis())
        .real(peer.filtered().delayMillis())
        .text(peer.server().name())
        .number(stratum)
        .text(daemon.program().isRunning() ? peer.reachOctal() : "0")
        .real(0 - daemon.tracking().frequencyPpm())
        .flag(stratum < TimeProgram.UNSYNCHRONIZED_STRATUM)
        .endRow();
  }

  private static NtpPeerStatus selectedPeer(List<NtpPeerStatus> peers) {
    return peers.stream().filter(peer -> peer.tally() == '*').findFirst().orElse(peers.get(0));
  }
}
