package dev.skew.serve.journal;

/** Replaces a journal entry that cannot be decoded, so that its owner can report the reason. */
public record UnreadableEntry(String reason) {}
