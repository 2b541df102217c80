/** The database hosts of one run, with client routing, measures and the recovery check. */
@NullMarked
package dev.skew.system.postgres.cluster;

import org.jspecify.annotations.NullMarked;
