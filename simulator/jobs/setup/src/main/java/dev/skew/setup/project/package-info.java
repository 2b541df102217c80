/** The files of a project: where commands find them, and how a draft is written to them. */
@NullMarked
package dev.skew.setup.project;

import org.jspecify.annotations.NullMarked;
