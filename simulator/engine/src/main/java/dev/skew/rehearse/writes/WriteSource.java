package dev.skew.rehearse.writes;

/** A deployment whose writes can be followed. */
public interface WriteSource {

  /** A new reader of its replication, for one replay. */
  WriteProtocol writeProtocol(WriteSink sink);
}
