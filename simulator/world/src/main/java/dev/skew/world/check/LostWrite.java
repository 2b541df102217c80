package dev.skew.world.check;

/**
 * An acknowledged write of which every copy that counts was gone.
 *
 * @param atNanos when it was lost
 */
public record LostWrite(AcknowledgedWrite write, long atNanos, LossCause cause) {}
