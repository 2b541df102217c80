package dev.skew.system.kubernetes.rest;

import dev.skew.kernel.text.InvalidDataException;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.RemoteApi;
import dev.skew.rehearse.shell.RemoteApi.Answer;
import dev.skew.rehearse.shell.RemoteApi.Clock;
import dev.skew.rehearse.shell.RemoteApi.Feed;
import dev.skew.rehearse.shell.RemoteApi.Request;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.StatusReason;
import dev.skew.system.kubernetes.kubectl.Kind;
import dev.skew.system.kubernetes.kubectl.KubectlException;
import dev.skew.system.kubernetes.kubectl.ObjectView;
import dev.skew.system.kubernetes.kubectl.Resource;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Routes the requests to the Kubernetes API of one run. */
final class RestServer implements RemoteApi.Server {

  private final ObjectCache cache;

  RestServer(Hosts hosts, Clock clock) {
    this.cache = new ObjectCache(hosts, clock);
  }

  @Override
  public Answer handle(Request request) {
    return guard(() -> route(request), StatusException::response);
  }

  /** Runs a step, and converts each kind of refusal. */
  static <T> T guard(Supplier<T> step, Function<StatusException, T> onFailure) {
    try {
      return step.get();
    } catch (StatusException e) {
      return onFailure.apply(e);
    } catch (ApiException e) {
      return onFailure.apply(StatusException.of(e));
    } catch (KubectlException e) {
      return onFailure.apply(StatusException.of(e));
    } catch (InvalidDataException e) {
      return onFailure.apply(StatusException.badRequest(String.valueOf(e.getMessage())));
    }
  }

  private Answer route(Request request) {
    if (request.headers().containsKey("impersonate-user")) {
      throw StatusException.of(
          StatusReason.Forbidden,
          "Skew has no Kubernetes users or roles, so it cannot impersonate one");
    }
    ObjectView view = cache.view();
    List<String> path = request.path();
    int start = indexOfResource(path);
    if (path.size() <= start) {
      requireGet(request);
      return new Discovery(view).handle(String.join("/", path));
    }
    String apiVersion = String.join("/", path.subList(1, start));
    List<String> rest = path.subList(start, path.size());
    if (apiVersion.equals(Usage.API_VERSION)) {
      requireGet(request);
      return new Usage(cache)
          .handle(request, Target.parse(List.of(Kind.POD, Kind.NODE), rest, Conversion.NONE));
    }
    if (apiVersion.equals(Reviews.API_VERSION) && request.method().equals("POST")) {
      return Reviews.handle(request, String.join("/", rest));
    }
    ApiVersion api = ApiVersion.parse(apiVersion);
    Target target = Target.parse(Conversion.kindsOf(view, api), rest, Conversion.of(api));
    return request.method().equals("GET")
        ? read(request, target)
        : new Writes(cache, request, target).handle();
  }

  /** The number of segments before the resource; all of them if the path has no resources. */
  private static int indexOfResource(List<String> path) {
    return switch (path.get(0)) {
      case "api" -> 2; // api/VERSION
      case "apis" -> 3; // apis/GROUP/VERSION
      default -> path.size();
    };
  }

  private static void requireGet(Request request) {
    if (!request.method().equals("GET")) {
      throw StatusException.unsupported(request.method() + " on this path");
    }
  }

  private Answer list(Request request, Target target, Formats format) {
    ListOptions options = new ListOptions(request);
    List<Resource> all =
        options.isExact()
            ? cache.listAt(target.kind(), options.version())
            : cache.list(target.kind());
    cache.requireReached(options.version());
    List<Resource> found = all.stream().filter(target.selector(request)).toList();
    return Formats.json(
        200, format.list(found, options.isExact() ? options.version() : cache.version()));
  }

  private Answer read(Request request, Target target) {
    Subresource subresource = Subresource.of(target);
    Formats format = Formats.of(request, target);
    if (Parameters.flag(request, "watch")) {
      return new Feed(Formats.JSON, new Watch(cache, request, target, format));
    }
    if (target.isCollection()) {
      return list(request, target, format);
    }
    Resource object = cache.get(target);
    cache.requireReached(Parameters.count(request, "resourceVersion").orElse(0));
    return switch (subresource) {
      case LOG -> new LogReader(cache, request, object).answer();
      case SCALE -> Formats.json(200, Scales.of(object));
      case EVICTION -> throw StatusException.unsupported("reading an eviction");
      case NONE, STATUS -> Formats.json(200, format.single(object));
    };
  }
}
