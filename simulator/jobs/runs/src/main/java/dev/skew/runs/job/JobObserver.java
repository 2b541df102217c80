package dev.skew.runs.job;

import dev.skew.runs.input.InputMessages;
import java.util.concurrent.CancellationException;

/** Receives the messages of a running job, and can stop it. It may be called from any thread. */
public interface JobObserver extends InputMessages {

  /** What the job is doing now. Each call replaces the previous text. */
  default void onActivity(String text) {}

  /**
   * Reports the activity while history is loaded, which can take so long that a log should show it
   * too.
   */
  default void onLoading(String text) {
    onActivity(text);
  }

  default boolean isCanceled() {
    return false;
  }

  /** Whether a coverage map should stop, and report what it knows so far. Other jobs ignore it. */
  default boolean isInterrupted() {
    return false;
  }

  /** Ends a canceled job with a {@link CancellationException}. */
  default void stopIfCanceled() {
    if (isCanceled()) {
      throw new CancellationException();
    }
  }
}
