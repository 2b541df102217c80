package dev.skew.rehearse.incident.fit;

/** A sample, with its time in milliseconds since the epoch. */
public record Point(long atMillis, double value) {}
