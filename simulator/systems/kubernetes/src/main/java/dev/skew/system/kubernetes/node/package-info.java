/** The kubelet, and the containers, volumes and images of a node. */
@NullMarked
package dev.skew.system.kubernetes.node;

import org.jspecify.annotations.NullMarked;
