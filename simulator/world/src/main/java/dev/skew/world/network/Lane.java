package dev.skew.world.network;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The packets on a link that a firewall can tell apart by their ports.
 *
 * @param channel one that has connections of its own, or datagrams
 * @param isToListener whether they go from the end that dialed to the end that listens
 */
public record Lane(Channel channel, boolean isToListener) {

  public static final List<Lane> ALL =
      Arrays.stream(Channel.values())
          .flatMap(channel -> Stream.of(new Lane(channel, false), new Lane(channel, true)))
          .toList();

  static Lane of(Channel channel, boolean isToListener) {
    return ALL.get(2 * channel.slot() + (isToListener ? 1 : 0));
  }

  /** The other direction of the same connections. */
  Lane reverse() {
    return of(channel, !isToListener);
  }
}
