package dev.skew.system.etcd.server;

import dev.skew.world.topology.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Computes the member IDs that etcd shows in metrics and status output. */
public final class MemberId {

  private static final String CLUSTER_TOKEN =
      "etcd-cluster"; // the default of --initial-cluster-token

  private MemberId() {}

  /**
   * The hexadecimal hash of the member's peer URL and the cluster token ({@code
   * membership.NewMember}), which is the same in every run.
   */
  public static String of(NodeId member) {
    return of(member, 0);
  }

  /** The ID after a number of removals. etcd hashes the time of {@code member add} into it. */
  public static String of(NodeId member, int generation) {
    String identity =
        "http://" + member.name() + ":2380" + CLUSTER_TOKEN + (generation == 0 ? "" : generation);
    return Long.toHexString(hash(identity.getBytes(StandardCharsets.UTF_8)));
  }

  /** The first eight bytes of the SHA-1 digest, from which etcd derives member and cluster IDs. */
  public static long hash(byte[] data) {
    try {
      return ByteBuffer.wrap(MessageDigest.getInstance("SHA-1").digest(data)).getLong();
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java has SHA-1", e);
    }
  }

  /** A lease ID as etcd packs it: two bytes of the member's ID, the time, and a count. */
  public static long leaseId(String memberId, long wallNanos, long count) {
    long millis = wallNanos / 1_000_000 & 0xff_ffff_ffffL;
    return (Long.parseUnsignedLong(memberId, 16) & 0x7fff) << 48 | millis << 8 | (count & 0xff);
  }
}
