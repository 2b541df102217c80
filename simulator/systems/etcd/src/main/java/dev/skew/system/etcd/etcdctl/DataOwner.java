package dev.skew.system.etcd.etcdctl;

import dev.skew.kernel.text.Keyword;

/** The owner of {@code /var/lib/etcd}. */
public enum DataOwner implements Keyword {
  ETCD,
  ROOT,

  /** The directory itself was deleted. */
  NONE
}
