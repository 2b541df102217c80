package dev.skew.rehearse.assume;

/**
 * Names a setting of a component, as in {@code cache.ttl}, or of its calls, as in {@code
 * api:postgres.timeout}.
 *
 * @param callee empty for a setting of the component, or for all of its calls
 */
public record SettingName(String component, String callee, Aspect aspect) {

  public String text() {
    return component + (callee.isEmpty() ? "" : ":" + callee) + "." + aspect.label();
  }

  /** Whether it is a setting of one call or of all, as opposed to one of the component itself. */
  public boolean isOfCalls() {
    return aspect.scope == Aspect.Scope.CALL;
  }

  /** Whether it names another setting, alone or with those of the other calls. */
  boolean includes(SettingName other) {
    return aspect == other.aspect
        && component.equals(other.component)
        && (callee.isEmpty() || callee.equals(other.callee));
  }

  public String question() {
    String form =
        switch (aspect) {
          case TIMEOUT -> "Do %s's calls to %s time out?";
          case WAIT -> "Does %s stop waiting for a free connection to %s?";
          case RETRIES -> "Does %s retry failed calls to %s?";
          case KEEPALIVE -> "Does %s keep its connections to %s open?";
          case OPTIONAL -> "Do %s's requests succeed without %s?";
          case TTL -> "Do the entries of %s expire?";
          case DELIVERIES -> "How often does %s deliver a message that fails?";
          case HEALTH -> "Does %s's health check call its databases?";
          case ABANDONED -> "How does %s count a request whose caller has given up?";
          case WORKERS -> "How many requests can an instance of %s work on at once?";
          case POOL -> "How many connections to %2$s does the pool of %1$s have?";
          case PATIENCE -> "How long do %s wait for a response?";
          case SCRAPES -> "Do the workers of %s also serve its metrics?";
        };
    return form.formatted(component, callee);
  }
}
