/** A POSIX awk without access to other programs. The parser compiles a program to closures. */
@NullMarked
package dev.skew.rehearse.shell.text.awk;

import org.jspecify.annotations.NullMarked;
