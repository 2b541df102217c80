package dev.skew.training.progress;

/** A response to the page of the course drill {@code member-down}, for tests of its delivery. */
public final class MemberDown {

  /** Covers every cause, because a recorded attempt always has a fresh seed. */
  public static final String RESPONSE =
      """
      node=$(promql 'up{job="etcd"} == 0' | grep -o 'etcd-[0-9]' | head -1)
      ssh $node systemctl is-active etcd; status=$?
      if [ $status = 0 ]; then claim pause $node; else claim crash $node; fi
      if [ $status = 255 ]; then
        escalate datacenter --node $node --evidence 'ssh times out'
      else
        ssh $node sudo systemctl restart etcd
      fi
      """;

  private MemberDown() {}
}
