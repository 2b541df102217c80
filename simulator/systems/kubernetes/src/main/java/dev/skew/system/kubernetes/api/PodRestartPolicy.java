package dev.skew.system.kubernetes.api;

import java.util.List;
import java.util.stream.Stream;

/** When the kubelet starts a container again after it has exited. */
public enum PodRestartPolicy implements ApiConstant {
  ALWAYS,
  ON_FAILURE,
  NEVER;

  /** Reads one of the allowed policies. The first is the default. */
  static PodRestartPolicy read(Fields field, PodRestartPolicy... allowed) {
    List<String> labels = Stream.of(allowed).map(PodRestartPolicy::label).toList();
    return allowed[labels.indexOf(field.choice(labels.toArray(String[]::new)))];
  }
}
