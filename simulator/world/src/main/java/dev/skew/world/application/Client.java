package dev.skew.world.application;

import java.time.Duration;

/**
 * How the client library of an edge treats its connections.
 *
 * @param idleTimeout how long a connection stays open without a call; zero if each call opens one
 * @param hasOfflineQueue whether calls wait while it reconnects
 */
public record Client(Duration idleTimeout, boolean hasOfflineQueue) {

  public static final Client DEFAULT = new Client(Duration.ZERO, false);
}
