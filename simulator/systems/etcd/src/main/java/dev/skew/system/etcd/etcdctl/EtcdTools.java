package dev.skew.system.etcd.etcdctl;

import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.ServerData;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.world.topology.NodeId;
import java.util.List;

/** The tools and files that come with etcd. */
public final class EtcdTools {

  private static final String ROLE = "etcd";

  public static final List<ToolSpec> ALL =
      List.of(
          new ToolSpec(
                  "etcdctl",
                  "inspect and manage the etcd cluster",
                  """
          etcdctl endpoint status|health [--cluster]
          etcdctl endpoint hashkv [--cluster] [--rev=N]    compare data across members
          etcdctl member list
          etcdctl member remove MEMBER_ID
          etcdctl member add NAME --peer-urls=http://NAME:2380 [--learner]
              a spare or removed node; append the printed variables to its /etc/default/etcd,
              and start it with an empty data directory
          etcdctl member promote MEMBER_ID
          etcdctl member update MEMBER_ID --peer-urls=URL
          etcdctl move-leader MEMBER_ID
          etcdctl get KEY [END] [--prefix] [--keys-only] [--limit=N] [--rev=N] [--consistency=s]
          etcdctl watch KEY [--prefix] [--rev=N]           ends after 30s
          etcdctl put KEY VALUE [--lease=ID]               not the keys of workloads
          etcdctl del KEY [END] [--prefix]
          etcdctl make-mirror [--prefix=PREFIX] ENDPOINT   copy keys to another cluster, once
          etcdctl lease list|grant|revoke|timetolive
          etcdctl alarm list|disarm
          etcdctl compaction REVISION
          etcdctl defrag [--cluster]                       blocks each member in turn
          etcdctl snapshot save|status|restore FILE        see man etcdutl; /backup is shared
            --endpoints=http://etcd-0:2379,...   default: all members on the bastion, else 127.0.0.1
            --write-out=simple|table|json|fields (-w)
            --command-timeout=5s                 timeout per endpoint
            --cacert, --cert, --key              accepted with any path
          Each of these options has a variable, such as ETCDCTL_ENDPOINTS.
          """,
                  ROLE,
                  Etcdctl::new)
              .completing(Etcdctl.GLOBAL),
          new ToolSpec(
              "etcdutl",
              "inspect and restore etcd snapshots",
              """
          etcdutl snapshot status FILE [-w table|json|simple|fields]
          etcdutl snapshot restore FILE --data-dir=/var/lib/etcd --name=NODE
              --initial-advertise-peer-urls=http://NODE:2380 --initial-cluster=NODE=http://NODE:2380,...
              [--bump-revision=N --mark-compacted]     make watchers start over
          Restore on each member, after stopping etcd and removing /var/lib/etcd.
          Then run chown -R etcd:etcd /var/lib/etcd, and start them.
          Before etcd 3.5, these are commands of etcdctl.
          """,
              ROLE,
              Etcdctl::new),
          new ToolSpec(
              "etcd",
              "make a stopped member a cluster of its own",
              """
          etcd --force-new-cluster --data-dir=/var/lib/etcd    then systemctl start etcd
              the usual way is ETCD_FORCE_NEW_CLUSTER=true in /etc/default/etcd, for one start
          etcd --version
          """,
              ROLE,
              session -> new EtcdDaemon(new EtcdCluster(session.hosts()))),
          new ToolSpec(
              "chown",
              "change the owner of an etcd member's data directory",
              "chown -R etcd:etcd /var/lib/etcd\n",
              ROLE,
              session -> new Chown(new EtcdCluster(session.hosts()))),
          new ToolSpec(
              "openssl",
              "show the dates of a certificate",
              """
          openssl x509 -in /etc/kubernetes/pki/etcd/server.crt -noout [-enddate] [-dates] [-subject] [-text]
          openssl x509 -in FILE -noout -checkend SECONDS       exits with 1 if it expires by then
          openssl s_client -connect etcd-0:2379 | openssl x509 -noout -dates
          """,
              ToolSpec.EVERYWHERE,
              session -> new Openssl(new EtcdCluster(session.hosts()), session.files())),
          new ToolSpec(
              "kubeadm",
              "check and renew the certificates of an etcd member",
              """
          kubeadm certs check-expiration
          kubeadm certs renew all          etcd loads them without a restart
          """,
              ROLE,
              session -> new Kubeadm(new EtcdCluster(session.hosts()))));

  private EtcdTools() {}

  public static ServerData data(Hosts hosts, NodeId node) {
    return new DataFiles(new EtcdCluster(hosts)).data(node);
  }

  public static List<FileSource> files(ToolSpec.Session session) {
    EtcdCluster cluster = new EtcdCluster(session.hosts());
    return List.of(
        new DataFiles(cluster), new SnapshotFiles(cluster, session), new CertificateFiles(cluster));
  }
}
