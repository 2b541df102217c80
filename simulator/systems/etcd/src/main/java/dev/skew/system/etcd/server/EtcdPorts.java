package dev.skew.system.etcd.server;

/** The TCP ports of a member. */
public final class EtcdPorts {

  public static final int CLIENT = 2379;
  public static final int PEER = 2380;

  private EtcdPorts() {}
}
