package dev.skew.rehearse.shell.syntax;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code name=value}, {@code name[index]+=value} or {@code name=(values)}.
 *
 * @param values exactly one unless it is an array
 */
public record Assignment(
    String name,
    @Nullable Word index,
    boolean isAppend,
    boolean isArray,
    List<Word> values,
    String source) {}
