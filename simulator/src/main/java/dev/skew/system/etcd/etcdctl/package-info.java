/** The emulated {@code etcdctl}. */
@NullMarked
package dev.skew.system.etcd.etcdctl;

import org.jspecify.annotations.NullMarked;
