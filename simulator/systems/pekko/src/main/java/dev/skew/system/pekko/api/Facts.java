package dev.skew.system.pekko.api;

/** Passes the state of an application to its {@link ClusterInvariant}s. No node can read it. */
public interface Facts {

  /** Sets a fact of this node, which stands until it is set again or the process ends. */
  void set(String name, String value);

  void remove(String name);
}
