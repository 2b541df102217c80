/** The traces of a sandbox over the query API of Jaeger, and as OTLP. */
@NullMarked
package dev.skew.serve.http.jaeger;

import org.jspecify.annotations.NullMarked;
