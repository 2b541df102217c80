package dev.skew.serve.http.routing;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.io.Inet;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether the client of a request has closed its connection, which Pekko HTTP does not report
 * to a handler. As a socket option, it is shown each accepted socket. Thread-safe.
 */
public final class ClientSockets extends Inet.AbstractSocketOption {
  private static final int MIN_PURGE_SIZE = 64;

  private final Map<SocketAddress, Socket> byClient = new LinkedHashMap<>();
  private int purgeSize = MIN_PURGE_SIZE;

  @Override
  public synchronized void afterConnect(Socket socket) {
    if (byClient.size() >= purgeSize) {
      byClient.values().removeIf(Socket::isClosed);
      purgeSize = Math.max(MIN_PURGE_SIZE, 2 * byClient.size());
    }
    byClient.put(socket.getRemoteSocketAddress(), socket);
  }

  /**
   * For a request whose body has been read. A client that only closes its sending side has left
   * too.
   */
  public boolean hasLeft(HttpRequest request) {
    return request
        .getAttribute(AttributeKeys.remoteAddress)
        .flatMap(
            client ->
                client.getAddress().map(host -> new InetSocketAddress(host, client.getPort())))
        .filter(this::hasEnded)
        .isPresent();
  }

  /**
   * A socket that is readable but has no bytes is at the end of its stream. Nothing is consumed.
   */
  private boolean hasEnded(SocketAddress client) {
    Socket socket = socketOf(client);
    if (socket == null) {
      return true;
    }
    try (Selector selector = Selector.open()) {
      socket.getChannel().register(selector, SelectionKey.OP_READ);
      // Pekko can take the bytes of a pipelined request in between, so the selector is asked again.
      return selector.selectNow(key -> {}) > 0
          && socket.getInputStream().available() == 0
          && selector.selectNow(key -> {}) > 0;
    } catch (IOException e) {
      return socket.isClosed();
    }
  }

  private synchronized @Nullable Socket socketOf(SocketAddress client) {
    return byClient.get(client);
  }
}
