package dev.skew.system.pekko.builtin;

import java.time.Duration;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A periodic job that must run on only one node, or customers are billed twice. */
final class Invoicer {

  private static final Duration PERIOD = Duration.ofSeconds(30);

  enum Command {
    SEND_INVOICES
  }

  private Invoicer() {}

  static Behavior<Command> create() {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Command.SEND_INVOICES, PERIOD);
          return Behaviors.receive(
              (context, command) -> {
                context.setLoggerName("shop.Invoicer");
                context.getLog().info("Sending the invoices that are due");
                return Behaviors.same();
              });
        });
  }
}
