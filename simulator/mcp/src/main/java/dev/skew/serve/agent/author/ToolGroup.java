package dev.skew.serve.agent.author;

import java.util.List;

/** Tools that serve one job, and share its code. */
interface ToolGroup {
  /** The tools, in the order in which a client lists them. */
  List<Tool> tools();
}
