/** Recognizes etcd and its faults in the evidence of an incident. */
@NullMarked
package dev.skew.system.etcd.incident;

import org.jspecify.annotations.NullMarked;
