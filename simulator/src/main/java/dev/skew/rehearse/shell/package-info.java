/**
 * The on-call shell: simulates the output of etcdctl, kubectl, ntpq and similar tools from a live
 * run, without executing real programs.
 *
 * <p>{@link dev.skew.rehearse.shell.Shell} only reads a run. A tool that makes a change yields a
 * line of the fault grammar and resumes with its outcome: see {@link dev.skew.rehearse.shell.Turn}.
 * {@link dev.skew.rehearse.shell.SingleUserShell} combines both for a run that is paused between
 * commands.
 *
 * <p>The language is parsed in {@code syntax} and run by {@code Interpreter} as a {@code Task},
 * which can wait without a thread. Tools come from a {@link dev.skew.rehearse.shell.Toolbox}, read
 * their arguments with {@link dev.skew.rehearse.shell.Options} and their files through {@link
 * dev.skew.rehearse.shell.VirtualFiles}.
 *
 * <p>Tools see only what the real ones could. This package must not import {@code serve} or Pekko.
 */
@NullMarked
package dev.skew.rehearse.shell;

import org.jspecify.annotations.NullMarked;
