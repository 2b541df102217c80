/** Commands that assess consistency debt, team maturity and model fidelity. */
@NullMarked
package dev.skew.serve.cli.assess;

import org.jspecify.annotations.NullMarked;
