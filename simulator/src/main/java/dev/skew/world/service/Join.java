package dev.skew.world.service;

/**
 * Waits for the parallel calls of some requests, and fails a request if any of its calls fails. The
 * calls are independent, so the fraction of requests for which all have ended, or all succeeded, is
 * the product of their fractions.
 */
final class Join {
  private final int total;
  private final int[] ended;
  private final int[] succeeded;
  private final Continuation done;
  private Result failure = Result.ERROR;
  private int passed;
  private int failed;

  Join(int total, int branches, Continuation done) {
    this.total = total;
    this.ended = new int[branches];
    this.succeeded = new int[branches];
    this.done = done;
  }

  /** Receives the results of one of the calls. */
  Continuation branch(int index) {
    return (count, result) -> {
      ended[index] += count;
      if (result.isSuccess()) {
        succeeded[index] += count;
      } else {
        failure = result;
      }
      release();
    };
  }

  private void release() {
    int open = Math.max(0, inAll(ended) - passed - failed);
    int passing = Math.min(open, Math.max(0, inAll(succeeded) - passed));
    int failing = open - passing;
    passed += passing;
    failed += failing;
    if (failing > 0) {
      done.accept(failing, failure);
    }
    if (passing > 0) {
      done.accept(passing, Result.OK);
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
