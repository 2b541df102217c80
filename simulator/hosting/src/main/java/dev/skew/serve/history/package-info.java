/**
 * The history that a server may read: uploads, and the sources that its administrator has
 * configured.
 */
@NullMarked
package dev.skew.serve.history;

import org.jspecify.annotations.NullMarked;
