package dev.skew.system.etcd.etcdctl;

import dev.skew.system.etcd.server.Certificates;
import dev.skew.system.etcd.server.EtcdSoftware;
import dev.skew.world.topology.NodeId;
import java.util.Map;
import java.util.Optional;

/** The etcd state that tools can access besides the running processes: disks, files and clients. */
public interface EtcdSite {

  /** A member's installation, with its data directory. */
  EtcdSoftware software(NodeId node);

  /** The certificate on a member's disk, if it has one. */
  Optional<Certificates.Validity> certificate(NodeId node);

  /** Whether the members were set up with TLS, so that their URLs start with {@code https}. */
  boolean usesTls();

  /** Whether members read {@code /etc/default/etcd} at startup. */
  boolean hasConfigFiles();

  /** Whether the scenario has {@code consensus.serverDetails}. */
  boolean hasServerDetails();

  /** Whether a member needs to own its data directory. */
  boolean checksDataOwner();

  DataOwner dataOwner(NodeId node);

  /** The saved databases by name, in order. */
  Map<String, SnapshotFile> snapshots();
}
