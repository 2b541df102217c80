package dev.skew.system.pekko.management;

import dev.skew.kernel.text.JsonObject;
import dev.skew.system.pekko.api.Member;
import dev.skew.system.pekko.api.Membership;
import dev.skew.system.pekko.process.NodeSpec;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One node's view in the JSON of Pekko Management, whose fields are in alphabetical order.
 *
 * @param systemName the name of the actor system, which is part of each address
 */
record MemberPages(String systemName, String self, Membership view) {

  private static final String SCHEME = "pekko://";

  String addressOf(String node) {
    return "%s%s@%s:%d".formatted(SCHEME, systemName, node, NodeSpec.PORT);
  }

  /** The member with an address, which may lack its scheme. */
  Optional<Member> find(String address) {
    String full = address.startsWith(SCHEME) ? address : SCHEME + address;
    return view.members().stream().filter(each -> addressOf(each.node()).equals(full)).findFirst();
  }

  void writeCluster(JsonObject json) {
    json.putIfPresent("leader", view.leader().map(this::addressOf))
        .putObjects("members", view.members(), this::writeMember)
        .putIfPresent("oldest", view.oldest().map(this::addressOf));
    JsonObject oldestPerRole = json.putObject("oldestPerRole");
    view.oldestPerRole().forEach((role, node) -> oldestPerRole.put(role, addressOf(node)));
    json.put("selfNode", addressOf(self))
        .putObjects("unreachable", view.suspicions(), this::writeSuspicion);
  }

  void writeMember(JsonObject json, Member member) {
    json.put("node", addressOf(member.node()))
        .put("nodeUid", Long.toString(member.uid()))
        .put("roles", member.roles())
        .put("status", inCamelCase(member.status()));
  }

  private void writeSuspicion(JsonObject json, Membership.Suspicion suspicion) {
    json.put("node", addressOf(suspicion.node()))
        .put("observedBy", suspicion.observers().stream().map(this::addressOf).toList());
  }

  private static String inCamelCase(Member.Status status) {
    return Arrays.stream(status.name().split("_", -1))
        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }
}
