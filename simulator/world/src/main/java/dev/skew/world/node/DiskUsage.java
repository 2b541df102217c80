package dev.skew.world.node;

/**
 * A file or directory in a server's data directory.
 *
 * @param path relative to the data directory
 * @param files the number of inodes that it uses
 */
public record DiskUsage(String path, long bytes, long files) {}
