package dev.skew.rehearse.shell;

import dev.skew.world.fault.grammar.ChaosLine;
import java.util.List;
import java.util.Optional;

/**
 * The data directory of a server, for the tools that can destroy it.
 *
 * @param isDisposable whether deleting it is a repair: the server is down, and others have the data
 * @param wipe the command that deletes all of it; empty if that is not simulated now
 * @param advice how to replace the data of the server in Skew
 * @param expendable files that the server can do without, such as old logs
 */
public record ServerData(
    String directory,
    boolean isDisposable,
    Optional<ChaosLine> wipe,
    String advice,
    List<String> expendable) {}
