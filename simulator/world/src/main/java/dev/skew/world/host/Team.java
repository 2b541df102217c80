package dev.skew.world.host;

import dev.skew.kernel.text.Keyword;

/** A team to which the on-call engineer can escalate. */
public enum Team implements Keyword {
  NETWORK,
  DATACENTER,
  APPLICATION,
  /** The provider of an external service. */
  VENDOR
}
