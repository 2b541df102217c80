package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.Input;
import java.util.Map;
import java.util.TreeMap;

/** The open file descriptors of a command. */
record Streams(Map<Integer, Input> inputs, Map<Integer, Sink> outputs) {

  static Streams of(Job job, Input input, boolean isTerminal) {
    return new Streams(
        Map.of(0, input),
        Map.of(
            1, new Sink.Screen(job, false, isTerminal), 2, new Sink.Screen(job, true, isTerminal)));
  }

  Input in() {
    return inputs.getOrDefault(0, Input.of(""));
  }

  Sink out() {
    return outputs.getOrDefault(1, Sink.NULL);
  }

  Sink err() {
    return outputs.getOrDefault(2, Sink.NULL);
  }

  Streams with(int descriptor, Input input) {
    Map<Integer, Input> changed = new TreeMap<>(inputs);
    changed.put(descriptor, input);
    return new Streams(changed, outputs);
  }

  Streams with(int descriptor, Sink sink) {
    Map<Integer, Sink> changed = new TreeMap<>(outputs);
    changed.put(descriptor, sink);
    return new Streams(inputs, changed);
  }
}
