/** Serves scenarios and rule files, and resolves the request fields that select them. */
@NullMarked
package dev.skew.serve.http.scenario;

import org.jspecify.annotations.NullMarked;
