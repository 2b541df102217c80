package dev.skew.serve.agent.author;

import dev.skew.serve.agent.ToolCalls;
import dev.skew.training.exam.Refusal;
import java.util.Map;

/** Calls the tools as a client would. */
record Author(AuthorTools tools) {
  /** A short incident: two of three members crash, and come back. */
  static final String SCENARIO =
      """
      name: no-quorum
      duration: 1m
      topology: { nodes: [{ role: etcd, count: 3 }] }
      workloads: [{ name: users, target: consensus, start: 3s, open: { rate: 1/s }, mix: { write: 1 } }]
      timeline:
        - { id: crash, at: 20s, role: fault, command: "chaos node crash --nodes etcd-0,etcd-1", for: 25s }
        - { after: crash, text: Members are down, when: { metric: 'up{job="etcd"} == 0' } }
      """;

  /** With a clock that stands still, so that no simulation reaches the time limit. */
  Author() {
    this(new AuthorTools(() -> 0));
  }

  String call(String tool) throws Refusal {
    return call(tool, Map.of());
  }

  String call(String tool, String name, Object value) throws Refusal {
    return call(tool, Map.of(name, value));
  }

  String call(String tool, Map<String, Object> arguments) throws Refusal {
    return ToolCalls.call(tools, tool, arguments);
  }
}
