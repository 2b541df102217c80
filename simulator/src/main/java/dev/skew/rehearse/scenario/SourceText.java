package dev.skew.rehearse.scenario;

/** The text of an input file, with the name that messages show for it. */
public record SourceText(String name, String text) {}
