/**
 * The description of an application beyond its call graph: endpoints, scheduled jobs, connection
 * pools, and components such as an ingress, a cache or a message queue.
 *
 * <p>It contains only settings, and is not part of the Java API. Imports kernel, topology and
 * network.
 */
@NullMarked
package dev.skew.world.application;

import org.jspecify.annotations.NullMarked;
