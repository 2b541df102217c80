package dev.skew.system.kubernetes.rest;

import static dev.skew.system.kubernetes.kubectl.Resource.map;

import dev.skew.rehearse.shell.RemoteApi.Request;
import dev.skew.rehearse.shell.RemoteApi.Response;
import dev.skew.system.kubernetes.api.Trees;
import java.util.Map;

/** Answers whether the caller may do something, which clients ask before they offer it. */
final class Reviews {

  static final String API_VERSION = "authorization.k8s.io/v1";
  static final String RESOURCE = "selfsubjectaccessreviews";
  static final String KIND = "SelfSubjectAccessReview";

  /** The subresources that need a real container. */
  static final String CONNECTIONS = "exec|attach|portforward|proxy|ephemeralcontainers";

  private Reviews() {}

  static Response handle(Request request, String resource) {
    if (!resource.equals(RESOURCE)) {
      throw StatusException.unknownPath(resource);
    }
    Object review = RequestBody.read(request);
    if (Trees.get(review, "spec") == null) {
      throw StatusException.invalid(
          KIND,
          "",
          StatusException.Cause.FieldValueRequired,
          "spec",
          "Required value: name the action in resourceAttributes");
    }
    String subresource =
        String.valueOf(Trees.get(review, "spec", "resourceAttributes", "subresource"));
    Map<String, Object> reply = Trees.copy(review);
    reply.putAll(
        map(
            "apiVersion",
            API_VERSION,
            "kind",
            KIND,
            "status",
            map("allowed", !subresource.matches(CONNECTIONS))));
    return Formats.json(201, reply);
  }
}
