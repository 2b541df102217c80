package dev.skew.system.kubernetes.rest;

import dev.skew.kernel.text.InvalidDataException;
import dev.skew.rehearse.shell.RemoteApi.Answer;
import dev.skew.rehearse.shell.RemoteApi.Change;
import dev.skew.rehearse.shell.RemoteApi.Request;
import dev.skew.rehearse.shell.RemoteApi.Response;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.JsonPatch;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.Patches;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.StatusReason;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.kubectl.Kind;
import dev.skew.system.kubernetes.kubectl.Resource;
import dev.skew.system.kubernetes.rest.WriteOptions.Operation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A request that changes an object. It is checked here, so that a refusal has its real status, and
 * then performed by the shell's kubectl, so that it is recorded and scored in the same way.
 */
final class Writes {

  private static final int GENERATED_SUFFIX_LENGTH = 5;

  /** Starts the keys of the taints that follow from a node's state. */
  private static final String MANAGED_TAINT_PREFIX = "node.kubernetes.io/";

  private final ObjectCache cache;
  private final Request request;
  private final Target target;
  private final Subresource subresource;
  private final WriteOptions options;
  private final FieldValidation fields;

  Writes(ObjectCache cache, Request request, Target target) {
    this.cache = cache;
    this.request = request;
    this.target = target;
    this.subresource = Subresource.of(target);
    this.options = WriteOptions.of(request);
    this.fields = new FieldValidation(options);
  }

  Answer handle() {
    Answer answer = RestServer.guard(this::plan, StatusException::response);
    return answer instanceof Response response ? response.withWarnings(fields.warnings()) : answer;
  }

  private Answer plan() {
    Object body = RequestBody.read(request);
    try {
      return dispatch(body)
          .orElseThrow(() -> StatusException.unsupported(request.method() + " on this path"));
    } catch (InvalidDataException e) {
      String name = Objects.toString(Trees.get(body, "metadata", "name"), target.name());
      throw ApiException.invalid(target.named(name).key(), e);
    }
  }

  /** Returns empty if the path does not support the method. */
  private Optional<Answer> dispatch(Object body) {
    Operation operation = options.operation();
    if (target.isCollection()) {
      return operation == Operation.CREATE ? Optional.of(create(body)) : Optional.empty();
    }
    boolean isUpdate = operation == Operation.REPLACE || operation.isPatch();
    return switch (subresource) {
      case NONE -> changeObject(operation, body);
      case SCALE -> isUpdate ? Optional.of(scale(body)) : Optional.empty();
      case EVICTION -> operation == Operation.CREATE ? Optional.of(evict(body)) : Optional.empty();
      case STATUS, LOG -> Optional.empty();
    };
  }

  private Optional<Answer> changeObject(Operation operation, Object body) {
    return switch (operation) {
      case CREATE -> Optional.empty();
      case REPLACE -> Optional.of(replace(body));
      case DELETE -> Optional.of(delete(new DeleteOptions(body, request)));
      case JSON_PATCH, MERGE_PATCH, STRATEGIC_PATCH, APPLY -> Optional.of(patch(body));
    };
  }

  /** Returns empty if machines stand for pods; the shell then decides what it can change. */
  private Optional<ApiServer> api() {
    return cache
        .view()
        .hosts()
        .premises()
        .find(KubernetesCluster.class)
        .map(KubernetesCluster::api);
  }

  private ApiServer requireCluster(String action) {
    return api()
        .orElseThrow(() -> StatusException.unsupported(action + " without a simulated cluster"));
  }

  private Answer create(Object given) {
    ApiServer api = requireCluster("creating an object");
    Object body = withGeneratedName(decode(given, null));
    String name = Objects.toString(Trees.get(body, "metadata", "name"), "");
    Manifest manifest = manifest(body, target.isCollection() ? name : target.name());
    api.checkCreate(manifest);
    api.checkPut(manifest);
    Target created = target.named(manifest.key().name());
    return perform(
        KubectlLines.create(created, body),
        201,
        ServedObjects.complete(target.kind(), manifest.tree()),
        () -> cache.find(created).map(Resource::body));
  }

  /** Names an object that has only a {@code generateName}. The suffix comes from the clock. */
  private Object withGeneratedName(Object body) {
    if (Trees.get(body, "metadata", "name") == null
        && Trees.get(body, "metadata", "generateName") instanceof String prefix) {
      String micros = Long.toString(cache.clock().nowNanos() / 1_000, Character.MAX_RADIX);
      String suffix = micros.substring(micros.length() - GENERATED_SUFFIX_LENGTH);
      return Trees.with(body, List.of("metadata", "name"), prefix + suffix);
    }
    return body;
  }

  /**
   * A whole object without its unknown fields. Its type is by default that of the path.
   *
   * @param live null if it is new
   */
  private Object decode(Object given, @Nullable Object live) {
    ObjectKind kind = target.key().kind();
    if (!(given instanceof Map<?, ?>)) {
      throw StatusException.badRequest("the request body must be an object");
    }
    Map<String, Object> object = Trees.copy(given);
    String apiVersion = target.conversion().apiVersion(target.kind());
    object.putIfAbsent("apiVersion", apiVersion);
    object.putIfAbsent("kind", kind.title());
    if (!kind.title().equals(object.get("kind"))) {
      throw otherObject();
    }
    Object known =
        target
            .conversion()
            .received(fields.check(RequestBody.typeOf(apiVersion, kind.title()), object, live));
    Manifest.requireSimulated(kind, known);
    return known;
  }

  /** Validates an object, and that it is the one in the path. */
  private Manifest manifest(Object body, String name) {
    Manifest manifest = Manifest.read(body, target.namespace());
    if (!manifest.key().equals(target.named(name).key())) {
      throw otherObject();
    }
    return manifest;
  }

  private static StatusException otherObject() {
    return StatusException.badRequest(
        "the kind, name or namespace of the provided object does not match the URL of the request");
  }

  private Answer replace(Object given) {
    Resource live = cache.get(target);
    Object body = decode(given, served(live.body()));
    manifest(body, target.name());
    return update(live, body, Optional.empty());
  }

  /** Fields have no managers, so a server-side apply adds and changes fields, but removes none. */
  private Answer patch(Object patch) {
    if (options.operation() == Operation.APPLY && cache.find(target).isEmpty()) {
      return create(patch);
    }
    Resource live = cache.get(target);
    Object served = served(live.body());
    Optional<Object> usable =
        Optional.of(patch).filter(any -> target.conversion() == Conversion.NONE);
    return update(live, decode(patched(served, patch), served), usable);
  }

  private Object served(Object object) {
    return target.conversion() != Conversion.NONE
        ? target.conversion().served(Trees.copy(object))
        : object;
  }

  private Object patched(Object object, Object patch) {
    return switch (options.operation()) {
      case JSON_PATCH -> JsonPatch.apply(object, patch);
      case MERGE_PATCH -> Patches.merge(object, patch);
      default -> Patches.computed(target.key().kind(), object, patch);
    };
  }

  /** Only what the client has changed reaches the manifest, and no field that the server sets. */
  private Answer update(Resource live, Object desired, Optional<Object> patch) {
    requireUnchanged(live, Trees.get(desired, "metadata"));
    ApiObject<?> stored = cache.view().store().find(target.key()).orElseThrow();
    Manifest old = stored.isMirror() ? stored.manifest().withDefaults() : stored.manifest();
    Map<String, Object> changes =
        withoutManagedTaints(
            Patches.between(live.body(), FieldForms.served(target.kind(), desired)));
    Manifest result =
        old.replacedBy(FieldForms.asStored(Patches.merge(old.tree(), changes), old.tree()));
    api().ifPresent(api -> api.checkPut(result));
    if (result.equals(old)) {
      return Formats.json(200, served(live.body()));
    }
    Object preview = Patches.merge(live.body(), Patches.between(old.tree(), result.tree()));
    return perform(
        KubectlLines.update(target, stored, old, result, patch),
        200,
        ServedObjects.complete(target.kind(), preview),
        () -> cache.find(target).map(Resource::body));
  }

  /** A client that adds a taint sends the whole list, including those that the server has set. */
  private static Map<String, Object> withoutManagedTaints(Map<String, Object> changes) {
    if (!(Trees.get(changes, "spec", "taints") instanceof List<?> taints)) {
      return changes;
    }
    List<?> ofOperators =
        taints.stream()
            .filter(
                taint -> !String.valueOf(Trees.get(taint, "key")).startsWith(MANAGED_TAINT_PREFIX))
            .toList();
    return Trees.with(changes, List.of("spec", "taints"), ofOperators);
  }

  /** Checks the preconditions of a request. */
  private void requireUnchanged(Resource live, @Nullable Object expected) {
    for (String field : List.of("resourceVersion", "uid")) {
      String given = Objects.toString(Trees.get(expected, field), "");
      if (!given.isEmpty() && !given.equals(live.text("metadata." + field))) {
        throw StatusException.of(
            StatusReason.Conflict,
            "Operation cannot be fulfilled on %s \"%s\": the object has been modified; please apply your changes to the latest version and try again"
                .formatted(target.kind().resource(), target.name()));
      }
    }
  }

  private Answer scale(Object body) {
    Resource live = cache.get(target);
    Object scale = Scales.of(live);
    Object desired =
        fields.check(
            RequestBody.typeOf("autoscaling/v1", "Scale"),
            options.operation().isPatch() ? patched(scale, body) : body,
            scale);
    requireUnchanged(live, Trees.get(desired, "metadata"));
    long replicas = Scales.desiredReplicas(desired);
    return perform(
        KubectlLines.scale(target, replicas),
        200,
        Trees.with(scale, Scales.REPLICAS, replicas),
        () -> cache.find(target).map(Scales::of));
  }

  private Answer evict(Object body) {
    Object eviction = fields.check(RequestBody.typeOf("policy/v1", "Eviction"), body, null);
    DeleteOptions deletion =
        new DeleteOptions(Trees.copy(Trees.get(eviction, "deleteOptions")), request);
    checkDelete(cache.get(target), deletion);
    ApiServer api = requireCluster("eviction");
    api.checkEvict((Pod) api.get(target.key()));
    Object success = StatusException.success();
    return deletion.isDryRun()
        ? Formats.json(201, success)
        : perform(
            KubectlLines.evict(target, deletion.graceSeconds()), 201, success, Optional::empty);
  }

  private Answer delete(DeleteOptions deletion) {
    Resource live = cache.get(target);
    checkDelete(live, deletion);
    return deletion.isDryRun()
        ? Formats.json(200, served(live.body()))
        : perform(
            KubectlLines.delete(target, deletion.graceSeconds()),
            200,
            live.body(),
            () -> Optional.of(deletionReply(live)));
  }

  private void checkDelete(Resource live, DeleteOptions deletion) {
    requireUnchanged(live, deletion.preconditions());
    if (deletion.orphansDependents()) {
      throw StatusException.unsupported("a deletion that orphans dependents");
    }
    ObjectKey key = target.key();
    api().ifPresent(api -> api.checkDelete(key));
  }

  /**
   * A client waits for the UID in this reply to disappear, so it must not be that of a successor.
   */
  private Object deletionReply(Resource deleted) {
    String uid = deleted.text("metadata.uid");
    Map<String, Object> status = StatusException.success();
    status.put(
        "details", Trees.map("name", deleted.name(), "kind", target.kind().plural(), "uid", uid));
    return cache
        .find(target)
        .filter(each -> each.text("metadata.uid").equals(uid))
        .map(Resource::body)
        .orElse(target.kind() == Kind.POD ? deleted.body() : status);
  }

  /**
   * @param preview the reply to a dry run, and to a change whose object is already gone
   * @param result reads the object after the change
   */
  private Answer perform(
      String line, int status, Object preview, Supplier<Optional<Object>> result) {
    if (options.isDryRun()) {
      return Formats.json(status, served(preview));
    }
    return new Change(
        line,
        () ->
            Formats.json(status, served(result.get().orElse(preview)))
                .withWarnings(fields.warnings()),
        this::refusal);
  }

  /**
   * The cluster can change between the checks and the line, so the checks are repeated to find the
   * reason. If they still pass, the simulation does not support the change.
   */
  private Response refusal(String error) {
    return new Writes(cache, request, target).handle() instanceof Response checked
            && checked.status() >= 400
        ? checked
        : StatusException.badRequest(error.strip().replaceFirst("^error: ", "")).response();
  }
}
