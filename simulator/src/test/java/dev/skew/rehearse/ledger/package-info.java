/**
 * A naive checker of lost writes and stale reads, and random runs in which it is compared with the
 * ledger. It shares no code with the ledger, and reads every server's data after every event.
 */
@NullMarked
package dev.skew.rehearse.ledger;

import org.jspecify.annotations.NullMarked;
