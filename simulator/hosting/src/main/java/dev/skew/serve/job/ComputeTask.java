package dev.skew.serve.job;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.simulation.OwnCodeException;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.HistoryException;
import dev.skew.runs.job.JobContext;
import dev.skew.runs.job.JobObserver;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the entry point of a job in the background, and collects its messages. Its only resource is
 * a status document, and its result is the final status.
 */
public abstract class ComputeTask extends Task<String> implements JobObserver {

  final JobResources resources;

  private final String id;
  private final JobOrder order;
  private final List<String> messages = new CopyOnWriteArrayList<>();

  ComputeTask(JobKind kind, String id, JobOrder order, JobResources resources) {
    super(kind.nameOf(id), kind.dispatcher());
    this.id = id;
    this.order = order;
    this.resources = resources;
  }

  /** Runs the job, and returns the fields of its final status. */
  abstract JsonObject.Fields run(JobContext context);

  /**
   * Writes the fields of a job that is running, or has ended without a report. It is called
   * concurrently with a step.
   */
  abstract void writeProgress(JsonObject json);

  @Override
  protected final void step() {
    try {
      finish(resources.lendTo(this::finalStatus, this, order.parallelRuns()));
    } catch (BadInputException | HistoryException e) {
      finish(failure(String.valueOf(e.getMessage())));
    } catch (RuntimeException e) {
      if (isCanceled()) {
        // A canceled job has its result. One whose server has stopped gets none: it resumes
        // elsewhere, or reads as interrupted.
        result.cancel(false);
      } else {
        finish(
            failure(String.valueOf(OwnCodeException.findIn(e).orElseThrow(() -> e).getMessage())));
      }
    }
  }

  private String finalStatus(JobContext context) {
    JsonObject.Fields report = run(context);
    stopIfCanceled();
    return document(true, null, report);
  }

  /** Ends the job at once, without a report. It is called concurrently with a step. */
  void cancel() {
    finish(failure("the job was canceled"));
  }

  /** Asks for an early result, if the task can give one. It is called concurrently with a step. */
  void interrupt() {}

  /** The actor that responds to requests while the task runs. */
  final Behavior<JobCommand> behavior() {
    return Behaviors.receive(JobCommand.class)
        .onMessage(JobCommand.Read.class, read -> reply(read.replyTo()))
        .onMessage(
            JobCommand.Cancel.class,
            cancel -> {
              cancel();
              return reply(cancel.replyTo());
            })
        .onMessage(
            JobCommand.Interrupt.class,
            request -> {
              interrupt();
              return reply(request.replyTo());
            })
        .build();
  }

  private Behavior<JobCommand> reply(ActorRef<JobReply> replyTo) {
    // A result is read from the store, and may not fit in a message between servers.
    boolean isOver = result.isDone();
    replyTo.tell(new JobReply(isOver, isOver ? "" : document(false, null, this::writeProgress)));
    return Behaviors.same();
  }

  @Override
  public final boolean isCanceled() {
    return result.isDone() || resources.hasStopped();
  }

  @Override
  public final void note(Object message) {
    messages.add(message.toString());
  }

  @Override
  public final void warn(Object message) {
    note(message);
  }

  /** The final status of a job without a report. */
  final String failure(String problem) {
    return document(true, problem, this::writeProgress);
  }

  private String document(boolean isOver, @Nullable String problem, JsonObject.Fields fields) {
    return JsonText.object(
        json -> {
          json.put("id", id).putRaw("order", order.json());
          order.notes().with(messages).writeTo(json);
          fields.writeTo(json.put("over", isOver).put("problem", problem));
        });
  }
}
