package dev.skew.serve.sandbox;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/** A failed request to a sandbox, with a message for the caller. */
@JsonIncludeProperties({"kind", "message"})
public final class SandboxException extends RuntimeException implements PeerMessage {

  private static final long serialVersionUID = 1;

  /**
   * Starts the message during a recovery. The command line retries on it, so it must not change.
   */
  public static final String RECOVERING = "the sandbox is recovering";

  public enum Kind {
    /** The sandbox does not exist. */
    UNKNOWN,
    /** The request is invalid. */
    MALFORMED,
    /** The request conflicts with the sandbox's current state. */
    CONFLICT,
    /** The sandbox has moved to another server. */
    MOVED,
    /** The journal is temporarily unreachable or full. */
    UNSTORED,
    /** The sandbox is still recovering, or the server is short of memory. */
    UNAVAILABLE,
    /** This server cannot open the stored data. */
    UNREADABLE,
    /** The simulation failed with an internal error. */
    BROKEN
  }

  @JsonProperty private final Kind kind;

  @JsonCreator
  public SandboxException(Kind kind, String message) {
    super(message, null, false, false);
    this.kind = kind;
  }

  /** The first exception of this type in a failure's cause chain. */
  public static Optional<SandboxException> findIn(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SandboxException found) {
        return Optional.of(found);
      }
    }
    return Optional.empty();
  }

  /** Whether a failure was caused by one of this kind. */
  public static boolean isCauseOf(Throwable failure, Kind kind) {
    return findIn(failure).filter(found -> found.kind == kind).isPresent();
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
