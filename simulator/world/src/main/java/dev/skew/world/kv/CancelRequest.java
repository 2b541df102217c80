package dev.skew.world.kv;

import dev.skew.kernel.TraceFields;
import dev.skew.world.network.WireMessage;

/**
 * Cancels a request: work still queued on the receiving server is dropped, and forwarded work
 * continues.
 *
 * @param id the request's id
 */
public record CancelRequest(long id) implements WireMessage {

  @Override
  public String kind() {
    return "client-cancel";
  }

  @Override
  public int sizeBytes() {
    return 60;
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("request", id);
  }
}
