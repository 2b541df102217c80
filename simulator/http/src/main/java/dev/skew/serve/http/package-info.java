/**
 * The HTTP server. {@code HttpServer} assembles the endpoints of the subpackages into one table,
 * which drives routing and authorization and is tested against the OpenAPI document.
 */
@NullMarked
package dev.skew.serve.http;

import org.jspecify.annotations.NullMarked;
