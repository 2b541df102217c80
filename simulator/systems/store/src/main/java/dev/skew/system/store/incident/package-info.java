/** Recognizes the quorum store and its faults in the evidence of an incident. */
@NullMarked
package dev.skew.system.store.incident;

import org.jspecify.annotations.NullMarked;
