/**
 * What all endpoints share: routing, authentication, request and response bodies, problem details
 * and the settings of the server.
 */
@NullMarked
package dev.skew.serve.http.routing;

import org.jspecify.annotations.NullMarked;
