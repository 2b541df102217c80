/** The scenario section, and the cluster that a run builds from it. */
@NullMarked
package dev.skew.system.kubernetes.cluster;

import org.jspecify.annotations.NullMarked;
