package dev.skew.system.kubernetes.api;

import java.util.function.Function;

/** An object whose status, besides its conditions, is one value. */
public abstract class ObjectWithStatus<S, T> extends ApiObject<S> {
  private T status;

  ObjectWithStatus(Manifest manifest, Function<Fields, S> reader, T initial) {
    super(manifest, reader);
    this.status = initial;
  }

  public final T status() {
    return status;
  }

  public void setStatus(T next) {
    status = changed(status, next);
  }
}
