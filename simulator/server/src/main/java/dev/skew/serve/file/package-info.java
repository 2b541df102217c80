/** Output files that are replaced atomically. */
@NullMarked
package dev.skew.serve.file;

import org.jspecify.annotations.NullMarked;
