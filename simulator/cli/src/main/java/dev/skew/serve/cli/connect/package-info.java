/** The local addresses and files through which real clients reach a sandbox. */
@NullMarked
package dev.skew.serve.cli.connect;

import org.jspecify.annotations.NullMarked;
