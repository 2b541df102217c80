package dev.skew.serve.sandbox;

/**
 * Marks messages between cluster members, which are serialized as CBOR and must fit into one frame.
 */
public interface PeerMessage {}
