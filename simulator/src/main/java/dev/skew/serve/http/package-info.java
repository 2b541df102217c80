/**
 * The HTTP API. {@link dev.skew.serve.http.HttpServer} assembles a table of {@code Endpoint}s,
 * which drives routing and authorization and is tested against the OpenAPI document.
 */
@NullMarked
package dev.skew.serve.http;

import org.jspecify.annotations.NullMarked;
