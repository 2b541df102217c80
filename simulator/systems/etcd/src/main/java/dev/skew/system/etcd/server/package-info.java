/** The etcd server process around the pure Raft protocol. */
@NullMarked
package dev.skew.system.etcd.server;

import org.jspecify.annotations.NullMarked;
