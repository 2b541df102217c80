package dev.skew.testkit;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * Ports for servers that cannot listen on port 0. They lie below the range from which the operating
 * system assigns ports, so no other socket takes one while its server starts or restarts.
 */
public final class FreePorts {

  private static final int FIRST = 20_000;
  private static final int COUNT = 12_000;

  /** Concurrent test processes start at different places. */
  private static int offset = (int) (ProcessHandle.current().pid() * 101 % COUNT);

  private FreePorts() {}

  /** A free loopback port that differs from those returned before. */
  public static synchronized int next() throws IOException {
    for (int i = 0; i < COUNT; i++) {
      offset = (offset + 1) % COUNT;
      try (ServerSocket probe =
          new ServerSocket(FIRST + offset, 1, InetAddress.getLoopbackAddress())) {
        return probe.getLocalPort();
      } catch (BindException taken) {
        // Try the next port.
      }
    }
    throw new IOException("no free port from %d to %d".formatted(FIRST, FIRST + COUNT - 1));
  }
}
