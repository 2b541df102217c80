/** Tests that run command lines as a user would, on real or fake simulations. */
@NullMarked
package dev.skew.serve.cli;

import org.jspecify.annotations.NullMarked;
