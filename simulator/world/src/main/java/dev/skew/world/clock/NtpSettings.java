package dev.skew.world.clock;

import java.util.List;

/**
 * The configuration of a node's NTP daemon, with the defaults of Debian's ntpd 4.2.8.
 *
 * @param servers the servers to poll; with three or more, one falseticker is outvoted
 * @param minPoll shortest poll interval, as log2 seconds (6 is 64 s)
 * @param maxPoll longest poll interval (10 is 1024 s)
 * @param isBurstAtStart iburst: eight polls two seconds apart while a server is unreachable
 * @param allowsAnyFirstOffset {@code -g}: the first offset may exceed the panic threshold
 * @param selectsByDistance whether ntpd leaves a server for a closer one that disagrees with it
 */
public record NtpSettings(
    List<NtpServer> servers,
    int minPoll,
    int maxPoll,
    boolean isBurstAtStart,
    boolean allowsAnyFirstOffset,
    boolean selectsByDistance) {

  public NtpSettings {
    servers = List.copyOf(servers);
    if (servers.isEmpty()) {
      throw new IllegalArgumentException("an NTP daemon requires at least one server");
    }
    if (minPoll < 3 || maxPoll > 17 || minPoll > maxPoll) {
      throw new IllegalArgumentException(
          "poll exponents must satisfy 3 <= minimum <= maximum <= 17, got %d and %d"
              .formatted(minPoll, maxPoll));
    }
  }

  public static NtpSettings of(List<NtpServer> servers) {
    return new NtpSettings(servers, 6, 10, true, true, true);
  }

  public NtpSettings withPoll(int minimum, int maximum) {
    return new NtpSettings(
        servers, minimum, maximum, isBurstAtStart, allowsAnyFirstOffset, selectsByDistance);
  }

  public NtpSettings withSelectionByDistance(boolean isOn) {
    return new NtpSettings(servers, minPoll, maxPoll, isBurstAtStart, allowsAnyFirstOffset, isOn);
  }
}
