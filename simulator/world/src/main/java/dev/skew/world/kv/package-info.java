/**
 * The client protocol of all stores: operations, outcomes, requests and responses. Imports kernel,
 * topology and network.
 */
@NullMarked
package dev.skew.world.kv;

import org.jspecify.annotations.NullMarked;
