package dev.skew.system.kubernetes.rest;

/**
 * A version of an API group, such as {@code apps/v1}.
 *
 * @param group empty for the core group, as in Kubernetes
 */
record ApiVersion(String group, String version) {

  static ApiVersion parse(String text) {
    int slash = text.indexOf('/');
    return slash < 0
        ? new ApiVersion("", text)
        : new ApiVersion(text.substring(0, slash), text.substring(slash + 1));
  }

  boolean isCore() {
    return group.isEmpty();
  }

  /** The path below which its resources are served. */
  String root() {
    return (isCore() ? "api/" : "apis/") + this;
  }

  @Override
  public String toString() {
    return isCore() ? version : group + "/" + version;
  }
}
