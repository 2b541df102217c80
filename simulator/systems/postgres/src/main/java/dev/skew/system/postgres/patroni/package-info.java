/** Patroni: its keys in the configuration store, its HA loop and its operations. */
@NullMarked
package dev.skew.system.postgres.patroni;

import org.jspecify.annotations.NullMarked;
