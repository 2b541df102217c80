package dev.skew.system.kubernetes.rest;

import dev.skew.rehearse.shell.RemoteApi.Request;
import java.util.List;
import java.util.OptionalLong;

/** The resource version that a list or a watch asks for (KEP-2523 and KEP-3157). */
final class ListOptions {

  private static final String MATCH = "resourceVersionMatch";
  private static final String INITIAL_EVENTS = "sendInitialEvents";
  private static final String EXACT = "Exact";
  private static final String NOT_OLDER = "NotOlderThan";
  private static final OptionErrors ERRORS = new OptionErrors("ListOptions");

  private final Request request;
  private final OptionalLong version;
  private final String match;

  /**
   * @throws StatusException if the parameters contradict each other
   */
  ListOptions(Request request) {
    this.request = request;
    this.version = Parameters.count(request, "resourceVersion");
    this.match = request.parameter(MATCH);
    if (Parameters.flag(request, "watch")) {
      checkWatch();
    } else {
      checkList();
    }
  }

  private void checkWatch() {
    if (namesInitialEvents() && !match.equals(NOT_OLDER)) {
      throw ERRORS.forbidden(MATCH, "sendInitialEvents needs resourceVersionMatch=NotOlderThan");
    }
    if (!namesInitialEvents() && !match.isEmpty()) {
      throw ERRORS.forbidden(MATCH, "a watch accepts it only together with sendInitialEvents");
    }
  }

  private void checkList() {
    if (!match.isEmpty() && version.isEmpty()) {
      throw ERRORS.forbidden(MATCH, "it needs a resourceVersion");
    }
    ERRORS.requireOneOf(MATCH, match, List.of(EXACT, NOT_OLDER));
    if (match.equals(EXACT) && version() == 0) {
      throw ERRORS.forbidden(MATCH, "Exact needs a resourceVersion other than 0");
    }
    if (namesInitialEvents()) {
      throw ERRORS.forbidden(INITIAL_EVENTS, "only a watch accepts it");
    }
    if (!request.parameter("continue").isEmpty()) {
      throw StatusException.badRequest(
          "invalid continue token: Skew returns each list whole, and issues no tokens");
    }
  }

  private boolean namesInitialEvents() {
    return request.parameters().containsKey(INITIAL_EVENTS);
  }

  /** Returns zero if any version will do. */
  long version() {
    return version.orElse(0);
  }

  /** Whether a list must be of exactly that version. By default, one with a limit must. */
  boolean isExact() {
    return match.isEmpty()
        ? version() > 0 && Parameters.count(request, "limit").orElse(0) > 0
        : match.equals(EXACT);
  }

  /** Whether a watch begins with the current objects. By default, one without a version does. */
  boolean sendsInitialEvents() {
    return namesInitialEvents() ? Parameters.flag(request, INITIAL_EVENTS) : version() == 0;
  }

  boolean allowsBookmarks() {
    return Parameters.flag(request, "allowWatchBookmarks");
  }

  /** Whether a bookmark follows the current objects. */
  boolean marksEndOfInitialEvents() {
    return Parameters.flag(request, INITIAL_EVENTS) && allowsBookmarks();
  }
}
