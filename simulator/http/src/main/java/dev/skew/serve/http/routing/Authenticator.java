package dev.skew.serve.http.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.serve.http.routing.Identity.Via;
import dev.skew.serve.people.People;
import dev.skew.serve.people.Person;
import dev.skew.serve.people.PersonRole;
import dev.skew.serve.sandbox.AccessTokens;
import dev.skew.serve.sandbox.SandboxDefinition;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.StoredRoom;
import dev.skew.serve.sandbox.Withdrawals;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** Determines who sent a request, and their role in a sandbox. */
public record Authenticator(HttpSettings settings, People people) {

  private static final String BEARER = "Bearer ";

  /** Carries a sandbox token when the bearer token identifies a person. */
  private static final String SANDBOX_TOKEN = "X-Skew-Sandbox-Token";

  /** Carries the name that a proxy gave to another server, as {@code NAME:SECONDS:SIGNATURE}. */
  private static final String PEER_IDENTITY = "X-Skew-Peer-Identity";

  private static final String HMAC = "HmacSHA256";

  /** How far a signature's time may be from this server's, because clocks differ. */
  private static final Duration PEER_TOLERANCE = Duration.ofMinutes(5);

  /** A server or personal token takes precedence over the header of a proxy. */
  CompletionStage<Identity> identify(HttpRequest request) {
    return identify(request, true);
  }

  private CompletionStage<Identity> identify(HttpRequest request, boolean isArriving) {
    String token = bearer(request).orElse("");
    if (!settings.isOpen() && AccessTokens.matches(token, AccessTokens.hash(settings.token()))) {
      return CompletableFuture.completedStage(new Identity("", PersonRole.ADMIN, Via.SERVER_TOKEN));
    }
    if (People.isToken(token)) {
      return people
          .withToken(token)
          .thenApply(found -> found.orElseThrow(() -> unauthorized(request)))
          .thenApply(person -> new Identity(person.name(), person.role(), Via.PERSONAL_TOKEN));
    }
    Optional<String> name =
        nameFromPeer(request, isArriving).or(() -> settings.proxy().nameIn(request));
    if (name.isPresent()) {
      return people
          .withName(name.get(), settings.proxy().signsUp())
          .thenApply(
              found -> new Identity(name.get(), found.map(Person::role).orElse(null), Via.PROXY));
    }
    return CompletableFuture.completedStage(
        settings.isOpen() ? new Identity("", PersonRole.ADMIN, Via.NONE) : Identity.UNKNOWN);
  }

  /**
   * Fails if the sender of a lasting request has since lost the token or the role. Such a request
   * outlives the signature of a peer.
   */
  CompletionStage<?> confirm(HttpRequest request, Identity original) {
    return identify(request, false)
        .thenAccept(
            current -> {
              if (!current.equals(original)) {
                throw unauthorized(request);
              }
            });
  }

  static void require(PersonRole role, Identity identity, HttpRequest request) {
    if (identity.equals(Identity.UNKNOWN)) {
      throw unauthorized(request);
    }
    identity.require(role);
  }

  /**
   * A token of the sandbox decides. Otherwise a person is on call in their own attempt and in a
   * drill that they have joined, and the trainer of their own lesson.
   */
  CallerRole roleIn(SandboxProtocol.Description stored, Identity identity, HttpRequest request) {
    SandboxDefinition sandbox = stored.plan();
    Optional<String> token = sandboxToken(request);
    if (token.isPresent() && AccessTokens.matches(token.get(), sandbox.keys().trainer())) {
      return CallerRole.TRAINER;
    }
    boolean isWithdrawn = token.isPresent() && isWithdrawn(token.get(), stored);
    boolean isFirstToken =
        token.isPresent() && AccessTokens.matches(token.get(), sandbox.keys().onCall());
    if ((isFirstToken && !isWithdrawn) || passIn(stored, request).isPresent()) {
      return CallerRole.ON_CALL;
    }

    StoredRoom team = stored.activity().team();
    boolean isOwner = sandbox.owner().equals(identity.name());
    // A host who tries out the invitation stays the trainer.
    boolean hasJoined = team.hasAccount(identity.name()) && !isOwner;
    if ((isOwner && sandbox.ownerIsOnCall()) || (hasJoined && !team.isWithdrawn(identity.name()))) {
      return CallerRole.ON_CALL;
    }
    if (isWithdrawn || hasJoined) {
      throw new HttpProblem(
          StatusCodes.UNAUTHORIZED, "your link was withdrawn; ask the trainer for a new one");
    }
    return roleWithoutLink(sandbox, identity, request);
  }

  private static boolean isWithdrawn(String token, SandboxProtocol.Description sandbox) {
    Withdrawals withdrawals = sandbox.activity().team().withdrawals();
    return AccessTokens.matches(token, sandbox.plan().keys().onCall())
        ? withdrawals.firstToken()
        : withdrawals.tokenHashes().contains(AccessTokens.hash(token));
  }

  private CallerRole roleWithoutLink(
      SandboxDefinition sandbox, Identity identity, HttpRequest request) {
    if (identity.via() == Via.NONE) {
      if (sandboxToken(request).isPresent() || !settings.isOpen()) {
        throw unauthorized(request);
      }
      return sandbox.isDrill() ? CallerRole.ON_CALL : CallerRole.TRAINER;
    }
    boolean isLearner = identity.has(PersonRole.TRAINEE) && sandbox.isLessonOf(identity.name());
    if (!identity.has(PersonRole.TRAINER) && !isLearner) {
      throw HttpProblem.forbidden(
          "this is not one of your attempts; ask a trainer for an invitation link");
    }
    return CallerRole.TRAINER;
  }

  /**
   * Prepares a request for another server, which cannot tell whether a trusted proxy sent it. The
   * proxy's header is always removed, because the address of this server may be a trusted one.
   */
  HttpRequest forPeer(HttpRequest request) {
    HttpRequest bare = request.removeHeader(settings.proxy().header()).removeHeader(PEER_IDENTITY);
    return settings
        .proxy()
        .nameIn(request)
        .map(name -> URLEncoder.encode(name, UTF_8) + ":" + Instant.now().getEpochSecond())
        .map(text -> bare.addHeader(RawHeader.create(PEER_IDENTITY, text + ":" + signature(text))))
        .orElse(bare);
  }

  private Optional<String> nameFromPeer(HttpRequest request, boolean isArriving) {
    String[] parts =
        request.getHeader(PEER_IDENTITY).map(HttpHeader::value).orElse("").split(":", -1);
    if (parts.length != 3
        || settings.isOpen()
        || !AccessTokens.matches(
            parts[2], AccessTokens.hash(signature(parts[0] + ":" + parts[1])))) {
      return Optional.empty();
    }
    long ageSeconds = Instant.now().getEpochSecond() - Long.parseLong(parts[1]);
    if (isArriving && Math.abs(ageSeconds) > PEER_TOLERANCE.toSeconds()) {
      throw new HttpProblem(
          StatusCodes.UNAUTHORIZED,
          "the signature of the forwarding server has expired; the clocks of all servers must agree within %d minutes"
              .formatted(PEER_TOLERANCE.toMinutes()));
    }
    return Optional.of(URLDecoder.decode(parts[0], UTF_8));
  }

  private String signature(String text) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(settings.token().getBytes(UTF_8), HMAC));
      return HexFormat.of().formatHex(mac.doFinal(text.getBytes(UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM has " + HMAC, e);
    }
  }

  /** The invitation or the participant that the token of a request stands for. */
  static Optional<StoredRoom.Pass> passIn(
      SandboxProtocol.Description sandbox, HttpRequest request) {
    return sandboxToken(request).flatMap(sandbox.activity().team()::passOf);
  }

  private static Optional<String> sandboxToken(HttpRequest request) {
    return request.getHeader(SANDBOX_TOKEN).map(HttpHeader::value).or(() -> bearer(request));
  }

  private static Optional<String> bearer(HttpRequest request) {
    return request
        .getHeader("Authorization")
        .map(HttpHeader::value)
        .filter(value -> value.startsWith(BEARER))
        .map(value -> value.substring(BEARER.length()).trim());
  }

  private static HttpProblem unauthorized(HttpRequest request) {
    return new HttpProblem(
        StatusCodes.UNAUTHORIZED,
        bearer(request).isEmpty() && request.getHeader(SANDBOX_TOKEN).isEmpty()
            ? "missing token; send the header Authorization: Bearer TOKEN"
            : "invalid token");
  }
}
