/**
 * Patroni: its keys in the configuration store, its HA loop and its operations.
 *
 * <p>Members do not vote. The primary is the member that holds the leader key, which expires unless
 * it is renewed. In each {@code HaCycle}, a member reads the keys, and then renews the leader key,
 * follows its holder, or, if nobody holds it, compares itself with the other members and tries to
 * take it. The store lets only one attempt succeed. A primary that finds itself without the key
 * demotes itself. Safety thus rests on timing: a primary whose Patroni stops running keeps
 * accepting writes after its key has expired, unless the watchdog ends it.
 */
@NullMarked
package dev.skew.system.postgres.patroni;

import org.jspecify.annotations.NullMarked;
