package dev.skew.observe.table;

import dev.skew.world.workload.Invocation;

/**
 * An in-flight client request, with the details that the request log needs.
 *
 * @param layer the target: {@code store}, {@code consensus}, {@code replicas} or a service
 * @param writtenNanos when it was sent, by the client's clock
 * @param retries the number of retries so far
 */
record TrackedRequest(Invocation invocation, String layer, long writtenNanos, int retries) {}
