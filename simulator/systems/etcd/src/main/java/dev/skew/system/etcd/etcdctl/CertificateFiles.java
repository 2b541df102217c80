package dev.skew.system.etcd.etcdctl;

import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The certificates of a member where kubeadm puts them. All three have the same validity. */
record CertificateFiles(EtcdCluster cluster) implements FileSource {

  private static final String DIRECTORY = "/etc/kubernetes/pki/etcd/";

  @Override
  public List<VirtualFile> files(@Nullable NodeId host) {
    if (host == null || !cluster.hasTools(host)) {
      return List.of();
    }
    return cluster.site().certificate(host).stream()
        .flatMap(
            validity ->
                Stream.of(
                    file("ca", Certificate.authority(cluster)),
                    file("server", Certificate.of(host.name(), validity)),
                    file("peer", Certificate.of(host.name(), validity)),
                    file(
                        "healthcheck-client",
                        Certificate.of("kube-etcd-healthcheck-client", validity))))
        .toList();
  }

  private static VirtualFile file(String name, Certificate certificate) {
    return VirtualFile.text(
        DIRECTORY + name + ".crt", certificate.notBeforeNanos(), certificate::pem);
  }
}
