/**
 * The replacements for calls to the JDK that would make a run depend on the machine. Rewritten
 * classes call them.
 */
@NullMarked
package dev.skew.system.pekko.standin;

import org.jspecify.annotations.NullMarked;
