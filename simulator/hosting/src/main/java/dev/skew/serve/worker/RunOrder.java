package dev.skew.serve.worker;

import dev.skew.map.trial.RemoteRuns;
import dev.skew.serve.sandbox.PeerMessage;
import java.util.Base64;
import org.apache.pekko.util.ByteString;

/**
 * One run of a tuning, as a worker receives it.
 *
 * @param id unique for its producer
 * @param base64 the argument of {@link RemoteRuns#run}
 */
record RunOrder(long id, String base64) implements PeerMessage {
  static RunOrder of(long id, ByteString order) {
    return new RunOrder(id, order.encodeBase64().utf8String());
  }

  byte[] bytes() {
    return Base64.getDecoder().decode(base64);
  }
}
