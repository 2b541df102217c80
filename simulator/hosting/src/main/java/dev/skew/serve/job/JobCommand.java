package dev.skew.serve.job;

import dev.skew.serve.job.JobStore.Query;
import dev.skew.serve.sandbox.PeerMessage;
import org.apache.pekko.actor.typed.ActorRef;

/** A message to the actor of a running job, from any server. */
interface JobCommand extends PeerMessage {

  /** Requests a resource. */
  record Read(Query query, ActorRef<JobReply> replyTo) implements JobCommand {}

  /** Starts no more runs, and replies with the status. */
  record Cancel(ActorRef<JobReply> replyTo) implements JobCommand {}

  /** Ends a coverage map with a partial report, and replies with the status. */
  record Interrupt(ActorRef<JobReply> replyTo) implements JobCommand {}
}
