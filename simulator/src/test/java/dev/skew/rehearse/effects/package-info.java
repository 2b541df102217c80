/** Applies every fault to every kind of target, and measures what it changes. */
@NullMarked
package dev.skew.rehearse.effects;

import org.jspecify.annotations.NullMarked;
