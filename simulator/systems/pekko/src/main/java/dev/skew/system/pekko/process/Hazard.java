package dev.skew.system.pekko.process;

/** Something that code does which a simulated node cannot repeat, with its remedy. */
public enum Hazard {
  THREAD(
      "uses another thread",
      "Run the work on a dispatcher, such as system.executionContext(), or use the scheduler."),
  SOCKET(
      "uses the real network",
      "Name a guardian that opens no ports and connections, and pass it a fake in their place."),
  BLOCKING(
      "blocks its thread",
      "Use a timer instead of sleeping, and pipeToSelf or thenApply instead of waiting."),
  FILE(
      "changes a file, which would outlive the run",
      "Keep the state in Pekko Persistence, or pass the code a fake in place of the file."),
  PROGRAM("starts another program", "Pass the code a fake in place of the program."),
  BUSY_LOOP(
      "keeps working without waiting for a message or a timer",
      "Time stands still while a node works, so repeat the work with a timer.");

  private final String what;
  private final String remedy;

  Hazard(String what, String remedy) {
    this.what = what;
    this.remedy = remedy;
  }

  /** A failure whose cause has the stack of the calling thread. */
  public NodeCodeException at(String call) {
    return new NodeCodeException(what + " (" + call + ")", remedy, new Exception(call));
  }
}
