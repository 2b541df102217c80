package dev.skew.serve.agent;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The SDK's output, which it flushes after each message. The SDK writes on a thread of its own, and
 * discards what is still queued when the input ends, so a script would lose its last replies.
 */
final class Replies extends ByteArrayOutputStream {
  /** Only a client that has stopped reading takes this long. */
  private static final long MAX_WAIT_SECONDS = 10;

  private final OutputStream out;
  private final AtomicInteger queued = new AtomicInteger();
  private final Semaphore written = new Semaphore(0);

  /** Messages are written under the lock of {@code out}. */
  Replies(OutputStream out) {
    this.out = out;
  }

  void onQueued() {
    queued.incrementAndGet();
  }

  @Override
  public void flush() throws IOException {
    byte[] message = toByteArray();
    reset();
    synchronized (out) {
      out.write(message);
      out.flush();
    }
    written.release();
  }

  /** Waits until the queued messages are written. */
  void drain() throws IOException {
    try {
      if (!written.tryAcquire(queued.getAndSet(0), MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("the client does not read its replies");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
