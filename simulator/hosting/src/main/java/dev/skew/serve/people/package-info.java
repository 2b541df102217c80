/** The people who use a server, with their roles and personal tokens. Independent of HTTP. */
@NullMarked
package dev.skew.serve.people;

import org.jspecify.annotations.NullMarked;
