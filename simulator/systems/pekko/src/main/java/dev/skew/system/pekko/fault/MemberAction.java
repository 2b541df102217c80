package dev.skew.system.pekko.fault;

import dev.skew.world.fault.Fault;

/** A request to remove the member that its command selects. */
public sealed interface MemberAction extends Fault {

  /** The name of the node that receives the request; empty for the member itself. */
  String via();

  @Override
  default boolean isRemedy() {
    return true;
  }

  /** Declares the member dead, whether or not it is. */
  record Down(String via) implements MemberAction {}

  /** Lets the member hand over its singletons and shards, and then exit. */
  record Leave(String via) implements MemberAction {}
}
