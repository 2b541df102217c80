package dev.skew.system.kubernetes.api;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A constant of an enum of the API. */
public interface ApiConstant {
  String name();

  /** The name in a manifest: {@code OnFailure} for {@code ON_FAILURE}. */
  default String label() {
    return Stream.of(name().split("_"))
        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }
}
