/**
 * The interface between the on-call shell and its tools, which simulate etcdctl, kubectl and
 * similar programs from a live run.
 *
 * <p>Tools come from a {@link dev.skew.rehearse.shell.Toolbox}, read their arguments with {@link
 * dev.skew.rehearse.shell.Options} and their files through {@link
 * dev.skew.rehearse.shell.VirtualFiles}. They see only what the real ones could. A tool that makes
 * a change yields a line of the fault grammar and resumes with its outcome: see {@link
 * dev.skew.rehearse.shell.Turn}.
 */
@NullMarked
package dev.skew.rehearse.shell;

import org.jspecify.annotations.NullMarked;
