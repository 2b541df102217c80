/**
 * The simulated {@code docker}, for a scenario that was drafted from a Compose project. Each
 * machine appears as one container. Changes go through {@code systemctl}, so they are recorded and
 * scored as its commands are. Start with {@link dev.skew.system.kubernetes.docker.DockerTools}.
 */
@NullMarked
package dev.skew.system.kubernetes.docker;

import org.jspecify.annotations.NullMarked;
