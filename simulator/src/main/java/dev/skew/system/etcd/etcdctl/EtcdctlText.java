package dev.skew.system.etcd.etcdctl;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The status and the member list, in each output format of etcdctl. */
final class EtcdctlText {

  private static final String[] UNITS = {"B", "kB", "MB", "GB", "TB"};

  /** The output format ({@code -w}). */
  enum Format {
    SIMPLE,
    TABLE,
    JSON,
    FIELDS
  }

  private EtcdctlText() {}

  /** etcdctl 3.6 has more columns. */
  static String status(List<MemberStatus> members, Format format, int minor) {
    boolean isWide = minor >= 6;
    return switch (format) {
      case SIMPLE ->
          members.stream()
              .map(each -> String.join(", ", cells(each, isWide)) + "\n")
              .collect(Collectors.joining());
      case TABLE -> {
        List<String> titles = new ArrayList<>(List.of("ENDPOINT", "ID", "VERSION"));
        titles.addAll(
            isWide
                ? List.of("STORAGE VERSION", "DB SIZE", "IN USE", "PERCENTAGE NOT IN USE", "QUOTA")
                : List.of("DB SIZE"));
        titles.addAll(
            List.of(
                "IS LEADER",
                "IS LEARNER",
                "RAFT TERM",
                "RAFT INDEX",
                "RAFT APPLIED INDEX",
                "ERRORS"));
        titles.addAll(
            isWide ? List.of("DOWNGRADE TARGET VERSION", "DOWNGRADE ENABLED") : List.of());
        AsciiTable table = new AsciiTable(titles.toArray(String[]::new));
        members.forEach(each -> table.add(cells(each, isWide)));
        yield table.toString();
      }
      case FIELDS ->
          members.stream().map(each -> fields(each, minor) + "\n").collect(Collectors.joining());
      case JSON ->
          members.stream()
              .map(each -> json(each, isWide))
              .collect(Collectors.joining(",", "[", "]\n"));
    };
  }

  private static List<String> cells(MemberStatus member, boolean isWide) {
    List<String> cells =
        new ArrayList<>(
            List.of(member.endpoint(), Long.toHexString(member.id()), member.version()));
    String size = bytes(member.databaseBytes());
    if (isWide) {
      long unused = 100 - 100 * member.inUseBytes() / member.databaseBytes();
      cells.addAll(
          List.of(
              storageVersion(member),
              size,
              bytes(member.inUseBytes()),
              unused + "%",
              bytes(member.quotaBytes())));
    } else {
      cells.add(size);
    }
    Stream.of(
            member.isLeader(),
            member.isLearner(),
            member.raftTerm(),
            member.raftIndex(),
            member.appliedIndex(),
            String.join(", ", member.errors()))
        .map(Object::toString)
        .forEach(cells::add);
    cells.addAll(isWide ? List.of("", "false") : List.of());
    return cells;
  }

  private static Fields fields(MemberStatus member, int minor) {
    Fields fields =
        Fields.header(member, member.revision())
            .text("Version", member.version())
            .add("DBSize", member.databaseBytes());
    if (minor >= 6) {
      fields.add("DBSizeInUse", member.inUseBytes()).add("DBSizeQuota", member.quotaBytes());
    }
    return fields
        .id("Leader", member.leader())
        .add("IsLearner", member.isLearner())
        .add("RaftIndex", member.raftIndex())
        .add("RaftTerm", member.raftTerm())
        .add("RaftAppliedIndex", member.appliedIndex())
        .add("Errors", "[" + String.join(" ", member.errors()) + "]")
        .text("Endpoint", member.endpoint());
  }

  private static String storageVersion(MemberStatus member) {
    return member.version().replaceFirst("\\d+$", "0");
  }

  /** Omits zero and empty fields, as protobuf's JSON encoding does. */
  private static String json(MemberStatus member, boolean isWide) {
    String leader =
        member.leader() == 0 ? "" : "\"leader\":" + Long.toUnsignedString(member.leader()) + ",";
    String errors =
        member.errors().isEmpty()
            ? ""
            : "\"errors\":[\"" + String.join("\",\"", member.errors()) + "\"],";
    return ("{\"Endpoint\":\"%s\",\"Status\":{%s,\"version\":\"%s\",\"dbSize\":%d,%s"
            + "\"raftIndex\":%d,\"raftTerm\":%d,\"raftAppliedIndex\":%d,%s\"dbSizeInUse\":%d%s%s}}")
        .formatted(
            member.endpoint(),
            header(member),
            member.version(),
            member.databaseBytes(),
            leader,
            member.raftIndex(),
            member.raftTerm(),
            member.appliedIndex(),
            errors,
            member.inUseBytes(),
            member.isLearner() ? ",\"isLearner\":true" : "",
            isWide
                ? ",\"storageVersion\":\"%s\",\"dbSizeQuota\":%d"
                    .formatted(storageVersion(member), member.quotaBytes())
                : "");
  }

  /** The first field of a member's response in JSON. */
  static String header(MemberStatus member) {
    return "\"header\":{" + headerFields(member, member.revision()) + "}";
  }

  /** A revision of 0 is left out. */
  static String headerFields(MemberStatus member, long revision) {
    return "\"cluster_id\":%s,\"member_id\":%s,%s\"raft_term\":%d"
        .formatted(
            Long.toUnsignedString(member.clusterId()),
            Long.toUnsignedString(member.id()),
            revision == 0 ? "" : "\"revision\":" + revision + ",",
            member.raftTerm());
  }

  /**
   * Formats the member list.
   *
   * @param responder the member that responded
   */
  static String members(List<Member> members, MemberStatus responder, Format format) {
    return switch (format) {
      case SIMPLE ->
          members.stream()
              .map(each -> String.join(", ", cells(each)) + "\n")
              .collect(Collectors.joining());
      case TABLE -> {
        AsciiTable table =
            new AsciiTable("ID", "STATUS", "NAME", "PEER ADDRS", "CLIENT ADDRS", "IS LEARNER");
        members.forEach(each -> table.add(cells(each)));
        yield table.toString();
      }
      case JSON -> membersJson(members, responder, "");
      case FIELDS ->
          Fields.header(responder, 0)
              + members.stream().map(each -> fields(each) + "\n").collect(Collectors.joining());
    };
  }

  /** The response to a call of the cluster service, with a field before the list. */
  static String membersJson(List<Member> members, MemberStatus responder, String field) {
    return "{\"header\":{%s},%s\"members\":[%s]}\n"
        .formatted(
            headerFields(responder, 0),
            field,
            members.stream().map(EtcdctlText::json).collect(Collectors.joining(",")));
  }

  private static Fields fields(Member member) {
    Fields fields =
        new Fields()
            .id("ID", member.id())
            .text("Name", member.name())
            .text("PeerURL", member.peerUrl());
    if (member.isStarted()) {
      fields.text("ClientURL", member.clientUrl());
    }
    return fields.add("IsLearner", member.isLearner());
  }

  private static List<String> cells(Member member) {
    return List.of(
        member.hexId(),
        member.isStarted() ? "started" : "unstarted",
        member.name(),
        member.peerUrl(),
        member.isStarted() ? member.clientUrl() : "",
        String.valueOf(member.isLearner()));
  }

  static String json(Member member) {
    return "{\"ID\":%s,%s\"peerURLs\":[\"%s\"]%s%s}"
        .formatted(
            Long.toUnsignedString(member.id()),
            member.isStarted() ? "\"name\":\"" + member.name() + "\"," : "",
            member.peerUrl(),
            member.isStarted() ? ",\"clientURLs\":[\"" + member.clientUrl() + "\"]" : "",
            member.isLearner() ? ",\"isLearner\":true" : "");
  }

  /**
   * Formats a size as Go's {@code humanize.Bytes} does: in powers of 1000, with one decimal below
   * 10.
   */
  static String bytes(long size) {
    double value = size;
    int unit = 0;
    while (value >= 1000 && unit < UNITS.length - 1) {
      value /= 1000;
      unit++;
    }
    double rounded = Math.floor(value * 10 + 0.5) / 10;
    return String.format(
        Locale.ROOT, unit > 0 && rounded < 10 ? "%.1f %s" : "%.0f %s", rounded, UNITS[unit]);
  }

  /** Formats a duration as Go does, without trailing zeros. */
  static String duration(long nanos) {
    if (nanos < 1_000) {
      return nanos + "ns";
    }
    if (nanos < 1_000_000) {
      return digits(nanos, 1_000) + "µs";
    }
    return nanos < 1_000_000_000
        ? digits(nanos, 1_000_000) + "ms"
        : digits(nanos, 1_000_000_000) + "s";
  }

  private static String digits(long nanos, long unit) {
    return BigDecimal.valueOf(nanos)
        .divide(BigDecimal.valueOf(unit))
        .stripTrailingZeros()
        .toPlainString();
  }
}
