package dev.skew.serve.http.sandbox;

import dev.skew.serve.people.People;
import dev.skew.serve.sandbox.AccessTokens;
import dev.skew.serve.sandbox.SandboxProtocol.Description;
import dev.skew.serve.sandbox.StoredRoom;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Hides the tokens that responders have pasted into a command or a message.
 *
 * @param hashes the hashes of the tokens of a sandbox, which have no prefix that gives them away
 */
record PastedTokens(Set<String> hashes) {

  private static final String MASK = "***";
  private static final Pattern SANDBOX_TOKEN = Pattern.compile("(?<![\\w-])[\\w-]{43}(?![\\w-])");

  /** A link, an option or a header can carry any token, even that of the server. */
  private static final Pattern ANNOUNCED =
      Pattern.compile("(?i)(token=|--token\\s+|token:\\s*|bearer\\s+)[\\w.~+/=-]{12,}");

  static PastedTokens of(Description sandbox) {
    Set<String> hashes =
        new HashSet<>(List.of(sandbox.plan().keys().trainer(), sandbox.plan().keys().onCall()));
    StoredRoom team = sandbox.activity().team();
    team.passes().forEach(each -> hashes.add(each.tokenHash()));
    hashes.addAll(team.withdrawals().tokenHashes());
    return new PastedTokens(hashes);
  }

  String hideIn(String text) {
    String rest = ANNOUNCED.matcher(People.maskTokens(text)).replaceAll("$1" + MASK);
    return SANDBOX_TOKEN
        .matcher(rest)
        .replaceAll(word -> hashes.contains(AccessTokens.hash(word.group())) ? MASK : "$0");
  }
}
