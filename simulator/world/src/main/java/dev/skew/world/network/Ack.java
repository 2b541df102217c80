package dev.skew.world.network;

/**
 * An acknowledgment reaches the sender.
 *
 * @param sentNanos it covers everything received by this time, assuming enough SACK blocks
 * @param echoNanos the echoed timestamp: the send time of the transmission that caused it
 * @param duplicate whether it is a DSACK
 */
record Ack(long sentNanos, long echoNanos, boolean duplicate) {}
