package dev.skew.serve.worker;

import dev.skew.serve.sandbox.PeerMessage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.delivery.ConsumerController;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/**
 * Asks a server to work for a tuning until its producer stops. The server reads the request from
 * the journal.
 *
 * @param job its name in the journal
 * @param producerId differs between the owners of a job, because a consumer serves only one
 *     producer
 */
record Invitation(String job, String producerId, ActorRef<RunProducer.Command> producer)
    implements PeerMessage {
  /** The receptionist key under which every server accepts invitations. */
  static final ServiceKey<Invitation> SERVERS =
      ServiceKey.create(Invitation.class, "tuning-servers");

  ServiceKey<ConsumerController.Command<RunOrder>> consumerKey() {
    return ServiceKey.create(ConsumerController.serviceKeyClass(), producerId);
  }
}
