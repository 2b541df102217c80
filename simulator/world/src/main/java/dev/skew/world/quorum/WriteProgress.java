package dev.skew.world.quorum;

/**
 * A write for which its coordinator still expects acknowledgments.
 *
 * @param isAnswered whether the client has been given the result
 */
public record WriteProgress(String key, int acks, boolean isAnswered) {}
