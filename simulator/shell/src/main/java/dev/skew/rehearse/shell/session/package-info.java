/**
 * Drives shells without a server: applies their commands to a run and advances its clock while they
 * wait.
 */
@NullMarked
package dev.skew.rehearse.shell.session;

import org.jspecify.annotations.NullMarked;
