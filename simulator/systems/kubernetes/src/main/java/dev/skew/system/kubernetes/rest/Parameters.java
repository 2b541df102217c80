package dev.skew.system.kubernetes.rest;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.RemoteApi.Request;
import java.math.BigInteger;
import java.util.OptionalLong;

/** Reads the typed parameters of a request. */
final class Parameters {

  private static final BigInteger MAX_COUNT = BigInteger.valueOf(Long.MAX_VALUE);

  private Parameters() {}

  static boolean flag(Request request, String name) {
    return request.parameter(name).matches("(?i)true|1");
  }

  static OptionalLong count(Request request, String name) {
    String text = request.parameter(name);
    if (!text.matches("\\d{0,20}")) {
      throw StatusException.badRequest(name + " must be a whole number of at least 0, got " + text);
    }
    return text.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(new BigInteger(text).min(MAX_COUNT).longValue());
  }

  /** A number of seconds in nanoseconds, at most 30 years. */
  static OptionalLong nanos(Request request, String name) {
    return count(request, name).stream()
        .map(seconds -> Math.min(seconds, 1_000_000_000) * SimTime.SECOND)
        .findFirst();
  }
}
