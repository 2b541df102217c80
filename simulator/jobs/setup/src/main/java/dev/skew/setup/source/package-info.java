/** Opens the inputs of a draft: local files, uploads, servers and rendered charts. */
@NullMarked
package dev.skew.setup.source;

import org.jspecify.annotations.NullMarked;
