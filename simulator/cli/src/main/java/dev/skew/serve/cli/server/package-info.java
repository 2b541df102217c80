/** Commands that start a server or call one. */
@NullMarked
package dev.skew.serve.cli.server;

import org.jspecify.annotations.NullMarked;
