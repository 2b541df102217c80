package dev.skew.system.kubernetes.rest;

import static dev.skew.system.kubernetes.kubectl.Resource.map;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.RemoteApi.Part;
import dev.skew.rehearse.shell.RemoteApi.Request;
import dev.skew.system.kubernetes.kubectl.Documents;
import dev.skew.system.kubernetes.kubectl.Resource;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The events of one watch, as lines of JSON. */
final class Watch implements Supplier<Part> {

  /** An idle watch sends something this often, which keeps proxies open and finds a lost client. */
  private static final long IDLE_NANOS = 15 * SimTime.SECOND;

  private static final long MAX_NANOS = 60 * SimTime.MINUTE;

  private enum EventType {
    ADDED,
    MODIFIED,
    DELETED,
    BOOKMARK,
    ERROR
  }

  private final ObjectCache cache;
  private final Formats format;
  private final Predicate<Resource> selector;
  private final boolean hasBookmarks;
  private final long endNanos;
  private final StringBuilder unsent = new StringBuilder();

  /** The resource version up to which changes have been written. */
  private long version;

  private long sentNanos;
  private boolean hasSentObject;

  Watch(ObjectCache cache, Request request, Target target, Formats format) {
    this.cache = cache;
    this.format = format;
    this.selector = target.selector(request);
    ListOptions options = new ListOptions(request);
    this.hasBookmarks = options.allowsBookmarks();
    this.sentNanos = cache.clock().nowNanos();
    long timeoutNanos = Parameters.nanos(request, "timeoutSeconds").orElse(0);
    this.endNanos = sentNanos + (timeoutNanos == 0 ? MAX_NANOS : Math.min(timeoutNanos, MAX_NANOS));
    this.version = options.version();
    if (version == 0 || options.sendsInitialEvents()) {
      List<Resource> current = cache.list(target.kind());
      cache.requireReached(version);
      version = cache.version();
      if (options.sendsInitialEvents()) {
        current.stream().filter(selector).forEach(each -> add(EventType.ADDED, each));
      }
    }
    if (options.marksEndOfInitialEvents()) {
      addBookmark(map("k8s.io/initial-events-end", "true"));
    }
  }

  @Override
  public Part get() {
    long nowNanos = cache.clock().nowNanos();
    boolean isLast = nowNanos >= endNanos;
    try {
      cache.after(format.kind(), version).forEach(this::add);
      version = cache.version();
    } catch (StatusException unknownVersion) {
      write(EventType.ERROR, unknownVersion.status());
      isLast = true;
    }
    if (unsent.isEmpty() && nowNanos - sentNanos >= IDLE_NANOS) {
      if (hasBookmarks) {
        addBookmark(Map.of());
      } else {
        unsent.append(' '); // Readers skip white space before the next event.
      }
    }
    sentNanos = unsent.isEmpty() ? sentNanos : nowNanos;
    Part part = new Part(unsent.toString(), isLast);
    unsent.setLength(0);
    return part;
  }

  /** An object that begins or ceases to match the selector is added or deleted. */
  private void add(ObjectCache.Revision change) {
    boolean matched = change.before() != null && selector.test(change.before());
    boolean matches = !change.isDeleted() && selector.test(change.after());
    if (matches) {
      add(matched ? EventType.MODIFIED : EventType.ADDED, change.after());
    } else if (matched) {
      add(EventType.DELETED, change.after());
    }
  }

  private void add(EventType type, Resource object) {
    write(type, hasSentObject ? format.subsequent(object) : format.single(object));
    hasSentObject = true;
  }

  private void addBookmark(Map<String, Object> annotations) {
    write(
        EventType.BOOKMARK,
        format.bookmark(
            map("resourceVersion", Long.toString(version), "annotations", annotations)));
  }

  private void write(EventType type, Object object) {
    unsent.append(Documents.inline(map("type", type.name(), "object", object))).append('\n');
  }
}
