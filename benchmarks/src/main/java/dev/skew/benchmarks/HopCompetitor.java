package dev.skew.benchmarks;

/** An implementation of message delivery in virtual time. */
@FunctionalInterface
interface HopCompetitor {

  /** Runs the workload from an empty queue to its last hop. */
  void run(HopWork work);
}
