package dev.skew.system.kubernetes.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The credentials that dependencies no longer accept. */
public final class Credentials {
  private final List<Revocation> revocations = new ArrayList<>();

  /**
   * The rejection of a program by one of its dependencies.
   *
   * @param values a container is affected if its environment holds one of them
   */
  public record Revocation(String program, String dependency, List<String> values) {}

  /** Returns an action that makes the credentials valid again. */
  public Runnable revoke(Revocation revocation) {
    revocations.add(revocation);
    return () -> revocations.remove(revocation);
  }

  /** The dependencies that reject a program with an environment. */
  public List<String> rejecting(String program, Map<String, String> environment) {
    if (revocations.isEmpty()) {
      return List.of();
    }
    return revocations.stream()
        .filter(
            each ->
                each.program().equals(program)
                    && each.values().stream().anyMatch(environment::containsValue))
        .map(Revocation::dependency)
        .distinct()
        .toList();
  }
}
