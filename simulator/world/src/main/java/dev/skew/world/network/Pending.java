package dev.skew.world.network;

import dev.skew.world.network.NetworkEvent.MessageDelivered;
import org.jspecify.annotations.Nullable;

/** Data of a {@link TcpFlow} that waits for the window. */
record Pending(Segment.Kind kind, @Nullable MessageDelivered message, int bytes) {}
