package dev.skew.world.quorum;

/**
 * A write for which its coordinator still expects acknowledgments.
 *
 * @param isAnswered whether the client has been given the result
 * @param clientTimestampNanos the timestamp that it has from its client; 0 for none
 */
public record WriteProgress(
    String key, int acks, int neededAcks, boolean isAnswered, long clientTimestampNanos) {}
