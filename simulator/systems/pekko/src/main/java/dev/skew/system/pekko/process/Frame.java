package dev.skew.system.pekko.process;

/**
 * One message of Artery, as it is written to a TCP connection.
 *
 * @param connection distinguishes the connections that a process has opened
 * @param header the first bytes of that connection, of which the last names Artery's stream
 */
@SuppressWarnings("ArrayRecordComponent") // frames are never compared or changed
public record Frame(long connection, byte[] header, byte[] bytes) {

  private static final int CONTROL_STREAM = 1;

  /** Whether it belongs to the stream of heartbeats, handshakes and system messages. */
  public boolean isControl() {
    return isControl(header);
  }

  public static boolean isControl(byte[] header) {
    return streamOf(header) == CONTROL_STREAM;
  }

  public static int streamOf(byte[] header) {
    return header[header.length - 1];
  }
}
