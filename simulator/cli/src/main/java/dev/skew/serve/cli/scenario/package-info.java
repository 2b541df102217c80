/** Commands that create, list and check input files. */
@NullMarked
package dev.skew.serve.cli.scenario;

import org.jspecify.annotations.NullMarked;
