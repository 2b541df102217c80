package dev.skew.serve.job;

/** The server that ran a job stopped before the result was stored. */
public final class JobInterruptedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  JobInterruptedException() {
    super("the job was interrupted: its server stopped before it finished; submit it again");
  }

  JobInterruptedException(String obstacle) {
    super(
        "the job was interrupted: its server stopped before it finished, and it cannot resume because %s; submit it again"
            .formatted(obstacle));
  }
}
