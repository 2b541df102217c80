/**
 * Endpoints that create and operate sandboxes, with their shells, drills, runbooks, forks and
 * recordings.
 */
@NullMarked
package dev.skew.serve.http.sandbox;

import org.jspecify.annotations.NullMarked;
