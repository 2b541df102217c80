package dev.skew.serve.cli.drill;

import dev.skew.runs.input.BadInputException;
import picocli.CommandLine.Option;

/** The options of a trainee who plays a drill, which can replace an unfinished one. */
final class TraineeOptions extends ProgressOptions {

  @Option(
      names = "--abandon",
      description = "Give up your unfinished attempt on the server, which counts it as failed.")
  private boolean abandons;

  @Override
  void validate(boolean isOnServer) {
    if (abandons && !isOnServer) {
      throw new BadInputException("--abandon requires --server");
    }
    super.validate(isOnServer);
  }

  boolean abandons() {
    return abandons;
  }
}
