package dev.skew.world.replica;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The data that a clone copies besides {@code app.kv}. The option file and the persisted variables
 * are not tables, so the recipient keeps its own.
 *
 * @param position where the donor resumes in its source's log; null if it is found by GTID
 */
public record ClonedTables(
    Map<Integer, Long> heartbeats,
    SourceChannel channel,
    @Nullable LogPosition position,
    long delayNanos,
    List<Plugin> plugins,
    List<Account> lockedAccounts) {

  static final ClonedTables EMPTY =
      new ClonedTables(Map.of(), SourceChannel.UNSET, LogPosition.UNKNOWN, 0, List.of(), List.of());

  static ClonedTables of(ServerState donor) {
    return new ClonedTables(
        new TreeMap<>(donor.heartbeats),
        donor.channel,
        donor.position,
        donor.source().isPresent() ? donor.delayNanos : 0,
        List.copyOf(donor.configuration.plugins),
        List.copyOf(donor.lockedAccounts));
  }

  /** Replaces the tables of the {@code mysql} schema. */
  void restoreSystemTables(ServerState recipient) {
    recipient.channel = channel;
    recipient.position = position;
    recipient.delayNanos = delayNanos;
    recipient.configuration.plugins.clear();
    recipient.configuration.plugins.addAll(plugins);
    recipient.lockedAccounts.clear();
    recipient.lockedAccounts.addAll(lockedAccounts);
  }
}
