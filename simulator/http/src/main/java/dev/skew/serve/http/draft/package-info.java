/** Drafts of a system from uploaded files, as by {@code skew init --from}. */
@NullMarked
package dev.skew.serve.http.draft;

import org.jspecify.annotations.NullMarked;
