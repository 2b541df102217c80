/** The ranking of the questions that a draft asks its user. */
@NullMarked
package dev.skew.setup.question;

import org.jspecify.annotations.NullMarked;
