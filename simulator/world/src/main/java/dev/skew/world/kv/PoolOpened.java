package dev.skew.world.kv;

import dev.skew.kernel.TraceFields;
import dev.skew.world.network.WireMessage;

/**
 * Precedes the requests of a client process whose connections close when it exits.
 *
 * @param size the connections that its pool keeps open; 0 if it opens them on demand
 * @param limit the most connections that it opens; 0 for no limit
 * @param application the name that its sessions report; empty for the server's default
 * @param reuses false if it closes each connection after one request
 */
public record PoolOpened(int size, int limit, String application, boolean reuses)
    implements WireMessage {

  /** A client that reuses its connections. */
  public PoolOpened(int size, int limit, String application) {
    this(size, limit, application, /* reuses= */ true);
  }

  @Override
  public String kind() {
    return "client-pool";
  }

  @Override
  public int sizeBytes() {
    return 60;
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("size", size);
  }
}
