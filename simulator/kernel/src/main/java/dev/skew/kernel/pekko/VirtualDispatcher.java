package dev.skew.kernel.pekko;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Cell;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter;
import org.apache.pekko.dispatch.Dispatcher;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.Mailbox;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageDispatcherConfigurator;
import org.apache.pekko.dispatch.TaskInvocation;
import org.apache.pekko.dispatch.sysmsg.Failed;
import org.apache.pekko.dispatch.sysmsg.SystemMessage;
import scala.concurrent.duration.Duration;
import scala.concurrent.duration.FiniteDuration;

/** The dispatcher of every actor of a virtual actor system, its guardians included. */
final class VirtualDispatcher extends Dispatcher {

  private static final String RECEPTIONIST = "localReceptionist";
  private static final FiniteDuration SHUTDOWN_TIMEOUT = FiniteDuration.apply(1, TimeUnit.SECONDS);

  private final VirtualExecutor executor;

  VirtualDispatcher(
      MessageDispatcherConfigurator configurator, String id, VirtualExecutor executor) {
    super(configurator, id, 1, Duration.Zero(), VirtualDispatcher::noThreads, SHUTDOWN_TIMEOUT);
    this.executor = executor;
  }

  VirtualExecutor executor() {
    return executor;
  }

  @Override
  public void dispatch(ActorCell receiver, Envelope envelope) {
    executor.onDispatch(receiver, envelope);
    Mailbox mailbox = receiver.mailbox();
    mailbox.enqueue(receiver.self(), envelope);
    registerForExecution(mailbox, /* hasMessageHint= */ true, /* hasSystemMessageHint= */ false);
  }

  @Override
  public void systemDispatch(ActorCell receiver, SystemMessage message) {
    executor.checkThread(message);
    if (message instanceof Failed failed) {
      handleFailure(receiver, failed);
    }
    Mailbox mailbox = receiver.mailbox();
    mailbox.systemEnqueue(receiver.self(), message);
    registerForExecution(mailbox, /* hasMessageHint= */ false, /* hasSystemMessageHint= */ true);
  }

  /**
   * Fails the run on an actor's exception, unless a supervisor stopped the actor or its parent
   * watches it and receives ChildFailed. An invariant violation always fails the run.
   */
  private void handleFailure(ActorCell parent, Failed failed) {
    Throwable root = failed.cause();
    boolean supervised = false;
    if (root instanceof ActorAdapter.TypedActorFailedException wrapper) {
      supervised = true;
      root = wrapper.cause();
    }
    if (root instanceof AssertionError || !(supervised || isWatching(parent, failed.child()))) {
      executor.fail("actor " + TraceNames.ofPath(failed.child()) + " failed: " + root, root);
    }
  }

  private static boolean isWatching(ActorCell parent, ActorRef child) {
    return parent.isWatching(child);
  }

  @Override
  public boolean registerForExecution(
      Mailbox mailbox, boolean hasMessageHint, boolean hasSystemMessageHint) {
    if (mailbox.canBeScheduledForExecution(hasMessageHint, hasSystemMessageHint)
        && mailbox.setAsScheduled()) {
      executor.execute(mailbox);
      return true;
    }
    return false;
  }

  @Override
  public Mailbox createMailbox(Cell actor, MailboxType mailboxType) {
    if (actor.self().path().name().equals(RECEPTIONIST)) {
      UnsupportedOperationException unsupported =
          new UnsupportedOperationException(
              "the receptionist is not available in virtual time: it answers in an order that"
                  + " differs from run to run; pass ActorRefs in messages or to constructors instead");
      executor.fail(String.valueOf(unsupported.getMessage()), unsupported);
      throw unsupported;
    }
    return super.createMailbox(actor, mailboxType);
  }

  @Override
  public void execute(Runnable task) {
    executor.execute(task);
  }

  @Override
  public void executeTask(TaskInvocation invocation) {
    executor.execute(invocation);
  }

  @Override
  public void reportFailure(Throwable cause) {
    executor.reportFailure(cause);
  }

  @Override
  public void shutdown() {
    // There is no thread to stop.
  }

  private static ExecutorServiceFactory noThreads(String id, ThreadFactory threads) {
    return () -> {
      throw new UnsupportedOperationException("a virtual actor system has no threads");
    };
  }
}
