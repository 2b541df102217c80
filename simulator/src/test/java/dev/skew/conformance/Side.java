package dev.skew.conformance;

import dev.skew.rehearse.shell.ShellAnswer;
import java.io.IOException;
import java.time.Duration;

/** A shell on the bastion of a cluster. */
interface Side extends AutoCloseable {

  /** How long the cluster is healthy before the first step of a transcript. */
  Duration WARM_UP = Duration.ofSeconds(30);

  /** Runs a command whose standard output is not a terminal, and waits for it to exit. */
  ShellAnswer run(String command) throws IOException, InterruptedException;

  @Override
  void close() throws IOException;
}
