package dev.skew.serve.worker;

import java.util.Base64;
import dev.skew.serve.sandbox.PeerMessage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.delivery.ConsumerController;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import dev.skew.alerts.trial.RemoteRuns;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.stream.SourceRef;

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
