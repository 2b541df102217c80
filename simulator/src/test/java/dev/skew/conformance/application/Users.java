package dev.skew.conformance.application;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;

/** Open-loop load on one thread: Poisson arrivals, each with its own connection. */
final class Users {

  private static final double WRITES = 0.2;
  private static final long PATIENCE_NANOS = 60_000_000_000L;

  private record Request(SocketChannel channel, long deadlineNanos, ByteBuffer response) {}

  private final InetSocketAddress address;
  private final Random random = new Random();
  private final Queue<Request> requests = new ArrayDeque<>();
  private final Map<String, Integer> responses = new TreeMap<>();
  private final FutureTask<Boolean> task = new FutureTask<>(this::run);
  private volatile int rate;

  Users(int port) {
    address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  void start(int perSecond) {
    setRate(perSecond);
    new Thread(task, "users").start();
  }

  void setRate(int perSecond) {
    rate = perSecond;
  }

  void stop() {
    task.cancel(true);
  }

  /** The number of responses by status since the last call. */
  synchronized Map<String, Integer> takeResponses() {
    if (task.isDone()) {
      throw new IllegalStateException("the load has ended: " + task);
    }
    Map<String, Integer> taken = new TreeMap<>(responses);
    responses.clear();
    return taken;
  }

  private boolean run() throws IOException {
    try (Selector selector = Selector.open()) {
      long dueNanos = System.nanoTime();
      while (!task.isCancelled()) {
        long now = System.nanoTime();
        for (; dueNanos <= now; dueNanos += (long) (random.nextExponential() * 1e9 / rate)) {
          Request request =
              new Request(SocketChannel.open(), now + PATIENCE_NANOS, ByteBuffer.allocate(4096));
          requests.add(request);
          connect(request, selector);
        }
        while (!requests.isEmpty() && requests.element().deadlineNanos() <= now) {
          finish(requests.remove(), "timeout");
        }
        selector.select(Math.max(1, (dueNanos - now) / 1_000_000));
        for (SelectionKey key : selector.selectedKeys()) {
          advance(key);
        }
        selector.selectedKeys().clear();
      }
    } finally {
      for (Request each : requests) {
        each.channel().close();
      }
    }
    return true;
  }

  private void connect(Request request, Selector selector) throws IOException {
    SocketChannel channel = request.channel();
    channel.configureBlocking(false);
    try {
      int next = channel.connect(address) ? SelectionKey.OP_WRITE : SelectionKey.OP_CONNECT;
      channel.register(selector, next, request);
    } catch (IOException e) {
      finish(request, "reset");
    }
  }

  private void advance(SelectionKey key) throws IOException {
    Request request = (Request) key.attachment();
    ByteBuffer response = request.response();
    try {
      if (key.isReadable()) {
        if (request.channel().read(response) <= 0) {
          boolean hasStatus = response.position() >= "HTTP/1.1 200".length();
          finish(request, hasStatus ? US_ASCII.decode(response.slice(9, 3)).toString() : "reset");
        }
      } else if (request.channel().finishConnect()) {
        String line =
            random.nextDouble() < WRITES
                ? "POST /orders"
                : "GET /orders/" + random.nextInt(1, 1001);
        String rest = " HTTP/1.1\r\nHost: shop\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
        request.channel().write(US_ASCII.encode(line + rest));
        key.interestOps(SelectionKey.OP_READ);
      }
    } catch (IOException e) {
      finish(request, "reset");
    }
  }

  private synchronized void finish(Request request, String status) throws IOException {
    if (request.channel().isOpen()) {
      request.channel().close();
      responses.merge(status, 1, Integer::sum);
    }
  }
}
