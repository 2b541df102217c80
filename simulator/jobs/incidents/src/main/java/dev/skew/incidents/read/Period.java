package dev.skew.incidents.read;

import java.time.Instant;

/** A record that has both a start and an end, such as a region in Grafana. */
public record Period(String file, int line, Instant start, Instant end, String title) {}
