package dev.skew.system.store;

/** The TCP ports of a store node. */
final class StorePorts {

  static final int CLIENT = 9042;
  static final int PEER = 7000;
  static final int JMX = 7199;

  private StorePorts() {}
}
