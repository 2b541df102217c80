/** The application and the test of docs/guides/pekko-cluster.md. */
@NullMarked
package dev.skew.clustertest.example;

import org.jspecify.annotations.NullMarked;
