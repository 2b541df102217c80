package dev.skew.rehearse.writes;

import dev.skew.world.topology.NodeId;

/**
 * Who sent a request, to which server and when.
 *
 * @param isTyped whether the client is an operator's tool
 */
public record Origin(NodeId client, NodeId server, long sentNanos, boolean isTyped) {}
