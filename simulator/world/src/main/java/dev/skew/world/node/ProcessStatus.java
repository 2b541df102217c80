package dev.skew.world.node;

import dev.skew.kernel.text.Keyword;

/** The state of a machine's process. */
enum ProcessStatus implements Keyword {
  DOWN,
  BOOTING,
  RUNNING,
  PAUSED
}
