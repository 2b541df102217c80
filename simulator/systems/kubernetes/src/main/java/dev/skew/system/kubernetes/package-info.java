/** Kubernetes: workloads on shared nodes. */
@NullMarked
package dev.skew.system.kubernetes;

import org.jspecify.annotations.NullMarked;
