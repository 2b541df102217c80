/** jq, by jackson-jq, with limits on work and memory and with exact 64-bit integers. */
@NullMarked
package dev.skew.rehearse.shell.text.jq;

import org.jspecify.annotations.NullMarked;
