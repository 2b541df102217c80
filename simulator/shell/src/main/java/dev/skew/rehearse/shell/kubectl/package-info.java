/** What a system provides so that kubectl can change its machines. */
@NullMarked
package dev.skew.rehearse.shell.kubectl;

import org.jspecify.annotations.NullMarked;
