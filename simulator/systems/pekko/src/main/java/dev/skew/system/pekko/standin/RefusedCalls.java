package dev.skew.system.pekko.standin;

import dev.skew.system.pekko.process.Hazard;
import dev.skew.system.pekko.process.SimulatedProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;

/** Stops the run before a call that cannot be simulated. */
public final class RefusedCalls {

  private RefusedCalls() {}

  @SuppressWarnings("DoNotCallSuggester") // rewritten code calls it in order to fail
  public static void refuse(Hazard hazard, String call) {
    throw SimulatedProcess.current().stop(hazard.at(call));
  }

  /** Called before any {@code start()}, since a call names the subclass that it is made on. */
  public static void refuseIfThread(Object receiver) {
    if (receiver instanceof Thread) {
      refuse(Hazard.THREAD, "Thread.start");
    }
  }

  @Replaces(URL.class)
  public static URLConnection openConnection(URL url) throws IOException {
    boolean isLocal =
        url.toExternalForm().matches("(jar:)?file:/(//)?[^/].*") || url.getProtocol().equals("jrt");
    if (!isLocal) {
      refuse(Hazard.SOCKET, "URL.openConnection");
    }
    return url.openConnection();
  }

  @Replaces(URL.class)
  public static InputStream openStream(URL url) throws IOException {
    return openConnection(url).getInputStream();
  }
}
