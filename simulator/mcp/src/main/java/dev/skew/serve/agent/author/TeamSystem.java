package dev.skew.serve.agent.author;

import dev.skew.runs.input.InputMessages;
import dev.skew.runs.job.JobContext;
import dev.skew.runs.job.JobObserver;
import dev.skew.runs.job.RunCache;
import dev.skew.setup.DraftRequest;
import dev.skew.setup.source.Source;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The system that the tools draft and map. The person who starts the server names it, and no call
 * can name another.
 *
 * @param inputs what to draft from, with the project to write to
 * @param jobs the threads of a map
 * @param cache keeps the runs of a map from one call to the next
 */
public record TeamSystem(DraftRequest inputs, JobContext jobs, RunCache cache) {

  public TeamSystem {
    if (inputs.project().isEmpty()) {
      throw new IllegalArgumentException("answers need a project to keep them");
    }
  }

  /** The same system, whose jobs stop once a condition holds. */
  TeamSystem canceledBy(BooleanSupplier condition) {
    JobObserver observer = new Cancelable(jobs.observer(), condition);
    return new TeamSystem(
        inputs,
        new JobContext(jobs.runner(), jobs.workers(), jobs.memory(), jobs.now(), observer),
        cache);
  }

  private record Cancelable(InputMessages messages, BooleanSupplier condition)
      implements JobObserver {
    @Override
    public boolean isCanceled() {
      return condition.getAsBoolean();
    }

    @Override
    public void note(Object message) {
      messages.note(message);
    }

    @Override
    public void warn(Object message) {
      messages.warn(message);
    }
  }

  Path project() {
    return inputs.project().orElseThrow();
  }

  /** The files and directories among the inputs. */
  List<Path> paths() {
    return inputs.sources().stream()
        .filter(Source.Local.class::isInstance)
        .map(each -> ((Source.Local) each).path())
        .toList();
  }
}
