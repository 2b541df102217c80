/**
 * The controllers and the scheduler. They read and write only API objects.
 *
 * <p>As in Kubernetes, each controller compares objects with their specification and takes a step
 * toward it, whatever caused the difference. {@code ControlPlane} runs the controllers in a fixed
 * order until a round changes nothing. That replaces watches and work queues, and makes the result
 * deterministic. The scheduler takes unbound pods in the order of their creation, filters the nodes
 * by taints, selectors, requested resources, spread and anti-affinity, and binds each pod to the
 * node with the best score. It adds up requests and not usage, so a busy node can still receive
 * pods.
 */
@NullMarked
package dev.skew.system.kubernetes.control;

import org.jspecify.annotations.NullMarked;
