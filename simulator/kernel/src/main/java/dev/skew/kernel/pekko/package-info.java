/**
 * Unmodified Pekko Typed actors in virtual time.
 *
 * <p>{@link dev.skew.kernel.pekko.VirtualActorSystem} runs one actor system on one {@link
 * dev.skew.kernel.EventQueue}: its dispatcher is a run queue on the calling thread, and its
 * scheduler is the event queue. {@link dev.skew.kernel.pekko.VirtualTimeExtension} provides it to
 * JUnit tests of any actors. Depends only on the kernel, Pekko and, for the extension, the JUnit
 * API.
 */
@NullMarked
package dev.skew.kernel.pekko;

import org.jspecify.annotations.NullMarked;
