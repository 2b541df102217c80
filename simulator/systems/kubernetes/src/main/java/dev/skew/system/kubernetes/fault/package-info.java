/** The faults of a Kubernetes cluster, and the actions of its operators. */
@NullMarked
package dev.skew.system.kubernetes.fault;

import org.jspecify.annotations.NullMarked;
