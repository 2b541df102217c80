package dev.skew.world.raft;

import java.util.List;

/**
 * The result of one input.
 *
 * @param state the next state
 * @param effects the effects, in execution order; must not be modified
 */
public record RaftStep(RaftState state, List<RaftEffect> effects) {}
