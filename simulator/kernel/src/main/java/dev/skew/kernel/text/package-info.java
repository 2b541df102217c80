/**
 * Schema-independent text handling: YAML and CSV with source positions, error collection, spelling
 * suggestions, timestamps and JSON output.
 */
@NullMarked
package dev.skew.kernel.text;

import org.jspecify.annotations.NullMarked;
