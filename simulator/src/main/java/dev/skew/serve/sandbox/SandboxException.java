package dev.skew.serve.sandbox;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/** Why a sandbox does not do what it was asked to, in words for whoever asked. */
@JsonIncludeProperties({"kind", "message"})
public final class SandboxException extends RuntimeException implements Sent {

  private static final long serialVersionUID = 1;

  /** What sort of reason it is. */
  public enum Kind {
    /** There is no such sandbox. */
    UNKNOWN,
    /** Nobody could understand what was asked. */
    MALFORMED,
    /** It cannot be done as things stand. */
    CONFLICT,
    /** It runs on another server now. */
    MOVED,
    /** The journal does not answer, or has no room; later it may. */
    UNSTORED,
    /** It is still recovering, or the server has no memory for it now. */
    UNAVAILABLE,
    /** This server cannot open what is stored. */
    UNREADABLE,
    /** The sandbox broke, by a mistake in the program. */
    BROKEN
  }

  @JsonProperty private final Kind kind;

  @JsonCreator
  public SandboxException(Kind kind, String message) {
    super(message, null, false, false);
    this.kind = kind;
  }

  /** The first one among the causes of a failure. */
  public static Optional<SandboxException> in(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SandboxException found) {
        return Optional.of(found);
      }
    }
    return Optional.empty();
  }

  /** Whether a failure was caused by one of this kind. */
  public static boolean caused(Throwable failure, Kind kind) {
    return in(failure).filter(found -> found.kind == kind).isPresent();
  }

  /** An error is a valid reply to any request. */
  @SuppressWarnings("unchecked")
  void sendTo(ActorRef<? extends StatusReply<?>> replyTo) {
    ((ActorRef<StatusReply<Object>>) replyTo).tell(StatusReply.error(this));
  }

  public Kind kind() {
    return kind;
  }
}
