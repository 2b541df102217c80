package dev.skew.world.network;

/**
 * A kernel's statistics of its traffic with another machine since boot ({@code netstat}, {@code ss
 * -ti}).
 *
 * @param roundTripNanos the smoothed RTT of the outgoing connection, or the path's RTT if that is
 *     idle; 0 without a connection
 */
public record Traffic(long sentBytes, long receivedBytes, long roundTripNanos) {

  public static final Traffic NONE = new Traffic(0, 0, 0);
}
