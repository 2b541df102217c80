package dev.skew.serve.job;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.HistoryException;
import dev.skew.runs.job.JobContext;
import dev.skew.runs.job.JobObserver;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Runs the entry point of a job in the background, and collects its messages. */
abstract class ComputeTask extends StatusTask implements JobObserver {

  final JobResources resources;

  private final String id;
  private final JobOrder order;
  private final List<String> messages = new CopyOnWriteArrayList<>();

  ComputeTask(String name, String dispatcher, String id, JobOrder order, JobResources resources) {
    super(name, dispatcher);
    this.id = id;
    this.order = order;
    this.resources = resources;
  }

  /** Runs the job, and returns the fields of its final status. */
  abstract JsonObject.Fields run(JobContext context);

  /** Writes the fields of a job that is running, or has ended without a report. */
  abstract void writeProgress(JsonObject json);

  @Override
  protected final void step() {
    try {
      finish(resources.lendTo(this::finalStatus, this, order.parallelRuns()));
    } catch (BadInputException | HistoryException e) {
      finish(failure(String.valueOf(e.getMessage())));
    } catch (RuntimeException e) {
      if (!isCanceled()) {
        throw e;
      }
      // A canceled job has its result. One whose server has stopped gets none: it resumes
      // elsewhere, or reads as interrupted.
      result.cancel(false);
    }
  }

  private String finalStatus(JobContext context) {
    JsonObject.Fields report = run(context);
    stopIfCanceled();
    return document(true, null, report);
  }

  @Override
  final String status() {
    return document(false, null, this::writeProgress);
  }

  /** Ends the job at once, without a report. */
  @Override
  void cancel() {
    finish(failure("the job was canceled"));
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
