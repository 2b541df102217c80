/**
 * The shell tools {@code mysql} and {@code mysqladmin}, the statements that they accept, and the
 * files of a server.
 */
@NullMarked
package dev.skew.system.mysql.client;

import org.jspecify.annotations.NullMarked;
