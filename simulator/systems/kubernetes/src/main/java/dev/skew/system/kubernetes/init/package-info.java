/** Reads a team's manifests for {@code skew init --from}, and writes their simulated part. */
@NullMarked
package dev.skew.system.kubernetes.init;

import org.jspecify.annotations.NullMarked;
