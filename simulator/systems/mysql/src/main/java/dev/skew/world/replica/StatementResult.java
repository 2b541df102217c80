package dev.skew.world.replica;

/**
 * How an {@link AdminStatement} ended.
 *
 * @param rows the affected rows
 * @param error {@link SqlError#NONE} if it succeeded
 */
public record StatementResult(int rows, SqlError error) {}
