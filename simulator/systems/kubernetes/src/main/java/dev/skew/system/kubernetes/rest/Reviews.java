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
    reply.put("apiVersion", API_VERSION);
    reply.put("kind", KIND);
    reply.put("status", map("allowed", !Subresource.needsRealContainer(subresource)));
    return Formats.json(201, reply);
  }
}
