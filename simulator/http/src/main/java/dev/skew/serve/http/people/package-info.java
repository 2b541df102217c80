/** Endpoints for people, their personal tokens and their data. */
@NullMarked
package dev.skew.serve.http.people;

import org.jspecify.annotations.NullMarked;
