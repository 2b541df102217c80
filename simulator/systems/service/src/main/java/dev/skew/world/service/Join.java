package dev.skew.world.service;

/**
 * Waits for the parallel calls of some requests, and fails a request if any of its calls fails. The
 * calls are independent, so the fraction of requests for which all have ended, or all succeeded, is
 * the product of their fractions.
 */
final class Join {
  private final int total;
  private final Continuation done;

  // By call: the requests for which it has ended, has not failed, and has succeeded.
  private final int[] ended;
  private final int[] answered;
  private final int[] succeeded;

  private Result failure = Result.ERROR;
  private Result clientError = Result.OK;
  private int failed;
  private int rejected;
  private int passed;

  Join(int total, int branches, Continuation done) {
    this.total = total;
    this.done = done;
    this.ended = new int[branches];
    this.answered = new int[branches];
    this.succeeded = new int[branches];
  }

  /** Receives the results of one of the calls. */
  Continuation branch(int index) {
    return (count, result) -> {
      ended[index] += count;
      answered[index] += result.status() == Status.OK ? count : 0;
      succeeded[index] += result.isSuccess() ? count : 0;
      if (result.status() != Status.OK) {
        failure = result;
      } else if (!result.isSuccess()) {
        clientError = result;
      }
      release();
    };
  }

  /** A failure wins over a client error, such as a 404. */
  private void release() {
    int open = Math.max(0, inAll(ended) - failed - rejected - passed);
    int answering = Math.min(open, Math.max(0, inAll(answered) - rejected - passed));
    int passing = Math.min(answering, Math.max(0, inAll(succeeded) - passed));
    failed += open - answering;
    rejected += answering - passing;
    passed += passing;
    pass(open - answering, failure);
    pass(answering - passing, clientError);
    pass(passing, Result.OK);
  }

  private void pass(int count, Result result) {
    if (count > 0) {
      done.accept(count, result);
    }
  }

  private int inAll(int[] counts) {
    double requests = total;
    for (int count : counts) {
      requests = requests * count / total;
    }
    return (int) Math.round(requests);
  }
}
