package dev.skew.serve.worker;

import java.util.function.BooleanSupplier;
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

/** Prepares a server to execute the orders of a tuning. */
public interface RunPlanner {
  /**
   * Plans the runs, or throws an exception that says why this server cannot take part. May block.
   *
   * @param isOver becomes true once no answer is needed any more
   */
  RemoteRuns plan(String job, BooleanSupplier isOver);
}
