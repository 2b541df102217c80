package dev.skew.rehearse.writes;

import dev.skew.rehearse.simulation.LedgerSource;

/** A deployment whose writes can be followed. */
public interface WriteSource extends LedgerSource {

  /** A new reader of its replication, for one replay. */
  WriteProtocol writeProtocol(WriteSink sink);
}
