package dev.skew.system.pekko.standin;

import dev.skew.system.pekko.process.Hazard;
import java.net.InetAddress;
import java.net.UnknownHostException;

/** Answers the questions about addresses that need no name server. */
public final class NetworkCalls {

  private NetworkCalls() {}

  @Replaces(InetAddress.class)
  public static InetAddress getLocalHost() {
    return InetAddress.getLoopbackAddress();
  }

  @Replaces(InetAddress.class)
  @SuppressWarnings("AddressSelection") // it stands in for this very method
  public static InetAddress getByName(String host) throws UnknownHostException {
    if (host.equals("localhost")) {
      return getLocalHost();
    }
    if (!host.matches("\\d{1,3}(\\.\\d{1,3}){3}|[\\p{XDigit}.]*:[\\p{XDigit}.:]*")) {
      RefusedCalls.refuse(Hazard.SOCKET, "InetAddress.getByName");
    }
    return InetAddress.getByName(host);
  }
}
