/** Compares the findings and the answers of an audit with those at an earlier commit. */
@NullMarked
package dev.skew.audit.change;

import org.jspecify.annotations.NullMarked;
