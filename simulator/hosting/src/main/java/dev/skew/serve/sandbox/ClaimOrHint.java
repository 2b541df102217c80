package dev.skew.serve.sandbox;

/**
 * A claim or a hint request in a drill.
 *
 * @param claim the claim's text; empty for a hint request
 */
public record ClaimOrHint(String who, long atNanos, String claim) {}
