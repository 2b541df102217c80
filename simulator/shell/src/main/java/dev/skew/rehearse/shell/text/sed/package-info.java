/** The stream editor, with the usual GNU extensions. */
@NullMarked
package dev.skew.rehearse.shell.text.sed;

import org.jspecify.annotations.NullMarked;
