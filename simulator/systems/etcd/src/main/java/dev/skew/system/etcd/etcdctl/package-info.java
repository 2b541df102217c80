/** The emulated {@code etcdctl}, and the other tools and files of etcd's machines. */
@NullMarked
package dev.skew.system.etcd.etcdctl;

import org.jspecify.annotations.NullMarked;
