/** Tests of the Prometheus API, with requests as real clients send them. */
@NullMarked
package dev.skew.serve.prometheus;

import org.jspecify.annotations.NullMarked;
