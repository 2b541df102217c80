package dev.skew.world.network;

/**
 * What the kernel of one machine knows of its traffic with another, since the machine began ({@code
 * netstat}, {@code ss -ti}).
 *
 * @param roundTripNanos the smoothed estimate of the connection that it sends on, or the time of
 *     the path if that is idle; 0 without a connection
 */
public record Traffic(long sentBytes, long receivedBytes, long roundTripNanos) {

  public static final Traffic NONE = new Traffic(0, 0, 0);
}
