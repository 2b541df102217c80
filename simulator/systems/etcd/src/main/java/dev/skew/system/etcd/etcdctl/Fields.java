package dev.skew.system.etcd.etcdctl;

/** The output of {@code -w fields}: one name and value per line. */
final class Fields {

  private final StringBuilder lines = new StringBuilder();

  /** Starts with the header of a member's response. */
  static Fields header(MemberStatus member, long revision) {
    return new Fields()
        .id("ClusterID", member.clusterId())
        .id("MemberID", member.id())
        .add("Revision", revision)
        .add("RaftTerm", member.raftTerm());
  }

  Fields add(String name, Object value) {
    lines.append('"').append(name).append("\" : ").append(value).append('\n');
    return this;
  }

  Fields id(String name, long unsigned) {
    return add(name, Long.toUnsignedString(unsigned));
  }

  Fields text(String name, String value) {
    return add(name, quoted(value));
  }

  /** A string literal, which Go and JSON write alike for these characters. */
  static String quoted(String text) {
    return '"'
        + text.replace("\\", "\\\\")
            .replace("\"", "\\\"")
            .replace("\n", "\\n")
            .replace("\t", "\\t")
            .replace("\r", "\\r")
        + '"';
  }

  @Override
  public String toString() {
    return lines.toString();
  }
}
