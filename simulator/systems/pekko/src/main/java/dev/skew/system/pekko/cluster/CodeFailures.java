package dev.skew.system.pekko.cluster;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.OwnCodeException;
import dev.skew.system.pekko.process.NodeCodeException;
import dev.skew.system.pekko.rewrite.NodeCode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells a user where the code of a node has done something that cannot be simulated. */
final class CodeFailures {

  private static final int MAX_FRAMES = 15;

  /** Counted from the first frame of the application. */
  private static final int FRAMES_OF_CALLERS = 6;

  private CodeFailures() {}

  /**
   * @param subject a node, or whatever else has run the code
   */
  static OwnCodeException describe(String subject, long atNanos, NodeCodeException failure) {
    String stack =
        Stream.ofNullable(failure.getCause())
            .flatMap(cause -> framesOf(cause).stream())
            .map(frame -> "    at " + withoutLoader(frame) + "\n")
            .collect(Collectors.joining());
    return new OwnCodeException(
        "The run stopped at %s: %s %s.\n%s%s"
            .formatted(new SimTime(atNanos), subject, failure.problem(), stack, failure.remedy()),
        failure);
  }

  /** The frames from the failing call to the point at which Skew has called the code. */
  private static List<StackTraceElement> framesOf(Throwable failure) {
    List<StackTraceElement> frames =
        Arrays.stream(failure.getStackTrace())
            .dropWhile(CodeFailures::isOfSkew)
            .takeWhile(frame -> !isOfSkew(frame))
            .filter(frame -> !frame.getClassName().contains(".reflect."))
            .toList();
    int toApplication = (int) frames.stream().takeWhile(frame -> !isOfApplication(frame)).count();
    int shown = toApplication < frames.size() ? toApplication + FRAMES_OF_CALLERS : MAX_FRAMES;
    return frames.stream().limit(shown).toList();
  }

  private static boolean isOfSkew(StackTraceElement frame) {
    return frame.getClassName().startsWith("dev.skew.") && !isOfApplication(frame);
  }

  private static boolean isOfApplication(StackTraceElement frame) {
    return NodeCode.APPLICATION_LOADER.equals(frame.getClassLoaderName());
  }

  private static StackTraceElement withoutLoader(StackTraceElement frame) {
    return new StackTraceElement(
        frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber());
  }
}
