package dev.skew.system.etcd.etcdctl;

import dev.skew.kernel.text.JsonText;
import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An object of {@code -w json}, which omits default values as protobuf's encoding does. */
final class Json {

  /** The values that protobuf's JSON encoding omits. */
  private static final Set<Object> DEFAULTS = Set.of(0, 0L, false, "", List.of());

  private final StringJoiner fields = new StringJoiner(",", "{", "}");

  /** Starts with the header of a member's response. */
  static Json header(MemberStatus member, long revision) {
    return new Json().add("header", flatHeader(member, revision));
  }

  /** Starts with the fields of that header, as responses about leases do. */
  static Json flatHeader(MemberStatus member, long revision) {
    return new Json()
        .id("cluster_id", member.clusterId())
        .id("member_id", member.id())
        .optional("revision", revision)
        .add("raft_term", member.raftTerm());
  }

  Json add(String name, @Nullable Object value) {
    fields.add(text(name) + ":" + text(value));
    return this;
  }

  Json optional(String name, Object value) {
    return DEFAULTS.contains(value) ? this : add(name, value);
  }

  Json id(String name, long unsigned) {
    return unsigned == 0 ? this : add(name, new BigInteger(Long.toUnsignedString(unsigned)));
  }

  static String text(@Nullable Object value) {
    if (value instanceof List<?> items) {
      return items.stream().map(Json::text).collect(Collectors.joining(",", "[", "]"));
    }
    return value instanceof String string ? JsonText.of(string) : String.valueOf(value);
  }

  @Override
  public String toString() {
    return fields.toString();
  }
}
