package dev.skew.serve.http.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.http.RunningServer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects what the Kubernetes API of sandboxes serves, by following its discovery documents. */
final class ServedDocuments {

  private final Set<JsonNode> documents = new LinkedHashSet<>();

  Set<JsonNode> all() {
    return documents;
  }

  void addAll(Cluster cluster) throws Exception {
    add(cluster.get("api"));
    List<String> roots = new ArrayList<>(List.of("api/v1"));
    for (JsonNode group : add(cluster.get("apis")).get("groups")) {
      add(cluster.get("apis/" + group.get("name").asText()));
      group.get("versions").forEach(each -> roots.add("apis/" + each.get("groupVersion").asText()));
    }
    for (String root : roots) {
      for (JsonNode resource : add(cluster.get(root)).get("resources")) {
        if (allows(resource, "list")) {
          addResource(cluster, root, resource);
        }
      }
    }
    add(cluster.get("api/v1/nodes/absent"));
    add(cluster.get("api/v1/pods?resourceVersion=999999999999999999"));
    add(cluster.get("api/v1/pods?watch=1&resourceVersion=1").get("object"));
    add(
        cluster.send(
            "POST",
            "apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
            "{'spec': {'resourceAttributes': {'verb': 'get'}}}"));
  }

  private static boolean allows(JsonNode resource, String verb) {
    return resource.get("verbs").valueStream().anyMatch(each -> each.asText().equals(verb));
  }

  private void addResource(Cluster cluster, String root, JsonNode resource) throws Exception {
    String plural = resource.get("name").asText();
    JsonNode items = add(cluster.get(root + "/" + plural)).get("items");
    if (items.isEmpty()) {
      return;
    }
    JsonNode metadata = items.get(0).get("metadata");
    String scope =
        metadata.has("namespace") ? "/namespaces/" + metadata.get("namespace").asText() : "";
    String path = root + scope + "/" + plural + "/" + metadata.get("name").asText();
    JsonNode object = add(cluster.get(path));
    if (allows(resource, "update")) {
      addChanges(cluster, path, object);
    }
  }

  /** A kind without one of these subresources responds with a Status. */
  private void addChanges(Cluster cluster, String path, JsonNode object) throws Exception {
    String unchanged = object.toString().replace("'", "\\u0027");
    assertThat(cluster.send("PUT", path + "?fieldValidation=Strict&dryRun=All", unchanged))
        .isEqualTo(object);
    add(cluster.send("PATCH", path + "?dryRun=All", "{'metadata': {'labels': {'a': 1}}}"));
    add(cluster.send("DELETE", path + "?dryRun=All", ""));
    add(cluster.get(path + "/status"));
    add(cluster.get(path + "/scale"));
    add(cluster.send("PUT", path + "/scale?dryRun=All", "{}"));
    add(cluster.send("PUT", path + "/scale", "{'spec': {'replicas': -1}}"));
    add(cluster.send("POST", path + "/eviction?dryRun=All", "{}"));
  }

  /** Adds the objects in the events of a watch, and returns the types of the events. */
  List<String> addWatch(Cluster cluster, String path) throws Exception {
    List<JsonNode> events =
        cluster.stream(path + "&watch=1&timeoutSeconds=1").body().map(RunningServer::json).toList();
    events.forEach(event -> add(event.get("object")));
    return events.stream().map(event -> event.get("type").asText()).toList();
  }

  private JsonNode add(JsonNode document) {
    assertThat(document.path("code").asInt()).as("%s", document).isNotEqualTo(500);
    documents.add(document);
    return document;
  }
}
