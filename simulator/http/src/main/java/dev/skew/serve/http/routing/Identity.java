package dev.skew.serve.http.routing;

import dev.skew.serve.people.PersonRole;
import dev.skew.training.progress.Attempt;
import java.text.Normalizer;
import org.jspecify.annotations.Nullable;

/**
 * Who sent a request.
 *
 * @param name empty unless it is a person
 * @param role the role on the server; null if the sender has none
 */
public record Identity(String name, @Nullable PersonRole role, Via via) {

  /** How the sender was authenticated. */
  public enum Via {
    NONE,
    SERVER_TOKEN,
    PERSONAL_TOKEN,
    PROXY
  }

  static final Identity UNKNOWN = new Identity("", null, Via.NONE);

  public boolean has(PersonRole required) {
    return role != null && role.includes(required);
  }

  /** Refuses a sender who does not have the role. */
  public void require(PersonRole required) {
    if (!has(required)) {
      throw HttpProblem.forbidden(
          "this request requires the %s role, which %s does not have; ask an admin"
              .formatted(required.label(), name));
    }
  }

  /** Refuses a sender who is not the person and does not have the role. */
  public void requireSelfOr(PersonRole required, String person) {
    if (name.isEmpty() || !name.equals(person)) {
      require(required);
    }
  }

  /** Validates the name of a person in a request, and returns its stored form. */
  public static String name(String field, String given) {
    // Some keyboards send an accent as a character of its own, or a space that does not break.
    String name = Attempt.isName(given) ? given : Normalizer.normalize(given, Normalizer.Form.NFKC);
    if (!Attempt.isName(name)) {
      throw HttpProblem.badRequest(field + " must be " + Attempt.NAME_RULE);
    }
    return unreserved(field, Attempt.normalize(name));
  }

  /** Refuses the name that stands for deleted people. */
  public static String unreserved(String field, String name) {
    if (Attempt.isReserved(name)) {
      throw HttpProblem.badRequest(field + Attempt.RESERVED);
    }
    return name;
  }
}
