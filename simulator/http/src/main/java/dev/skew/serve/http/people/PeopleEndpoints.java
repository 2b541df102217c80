package dev.skew.serve.http.people;

import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Identity;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.people.People;
import dev.skew.serve.people.Person;
import dev.skew.serve.people.PersonRole;
import dev.skew.serve.people.PersonalData;
import dev.skew.training.progress.Attempt;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Endpoints for people, their personal tokens and their data. */
public record PeopleEndpoints(People people, PersonalData data) {

  private static final Logger LOG = LoggerFactory.getLogger(PeopleEndpoints.class);
  private static final String PERSON = "/api/people/{person}";

  public List<Endpoint> all() {
    return List.of(
        Access.PERSON.get("/api/me", PeopleEndpoints::me),
        Access.ADMIN.get("/api/people", this::list),
        new Endpoint(HttpMethods.PUT, PERSON, Access.ADMIN, this::put),
        Access.ADMIN.delete(PERSON, this::delete),
        Access.ADMIN.get(
            PERSON + "/export", call -> data.export(name(call)).thenApply(Bodies::json)),
        Access.PERSON.get(PERSON + "/tokens", call -> show(name(call))),
        Access.PERSON.post(PERSON + "/tokens", TokenRequest.class, this::issue),
        Access.PERSON.delete(PERSON + "/tokens/{token}", this::revoke));
  }

  private static CompletionStage<HttpResponse> me(Call call) {
    Identity identity = call.identity();
    String via = identity.via().name().toLowerCase(Locale.ROOT).replace('_', '-');
    return Responses.json(
        json ->
            json.putUnlessEmpty("name", identity.name())
                .putLowerCase("role", identity.role())
                .put("via", via));
  }

  private CompletionStage<HttpResponse> list(Call call) {
    return people
        .all()
        .thenApply(
            all ->
                Bodies.json(
                    json -> json.putObjects("people", all, (out, each) -> each.writeTo(out))));
  }

  record RoleRequest(@Nullable String role) {}

  private CompletionStage<HttpResponse> put(Call call) {
    String name = name(call);
    return call.json(RoleRequest.class)
        .thenApply(
            request -> HttpProblem.required(request.role(), "role", "trainee, trainer or admin"))
        .thenApply(label -> HttpProblem.parse("role", () -> PersonRole.of(label)))
        .thenCompose(
            role -> people.put(name, role).thenRun(() -> log(call, "set the role " + role.label())))
        .thenCompose(stored -> show(name));
  }

  private CompletionStage<HttpResponse> delete(Call call) {
    return data.erase(name(call))
        .thenApply(
            erased -> {
              log(call, "deleted the person");
              return Bodies.json(
                  json ->
                      json.put("account", erased.hadAccount())
                          .put("attempts", erased.attempts())
                          .put("sandboxes", erased.sandboxes())
                          .put("anonymized", erased.anonymized()));
            });
  }

  record TokenRequest(@Nullable String label) {}

  /** A token cannot create its own successors, which would outlive its revocation. */
  private CompletionStage<HttpResponse> issue(Call call, TokenRequest request) {
    String name = name(call);
    if (call.identity().via() != Identity.Via.PROXY) {
      call.identity().require(PersonRole.ADMIN);
    }
    String label = request.label() == null ? "" : request.label().strip();
    if (!label.matches("\\P{C}{0,80}")) {
      throw HttpProblem.badRequest("label must have at most 80 printable characters");
    }
    return account(name)
        .thenCompose(person -> people.issueToken(name, label))
        .thenApply(issued -> issued.orElseThrow(() -> tooManyTokens(name)))
        .thenApply(
            token -> {
              log(call, "issued the token " + token.id());
              return Bodies.json(
                  StatusCodes.CREATED,
                  json -> json.put("id", token.id()).put("token", token.secret()));
            });
  }

  private static HttpProblem tooManyTokens(String name) {
    return HttpProblem.conflict(name + " already has " + People.MAX_TOKENS + " tokens; revoke one");
  }

  private CompletionStage<HttpResponse> revoke(Call call) {
    String name = name(call);
    String id = call.variable("token");
    return people
        .revokeToken(name, id)
        .thenApply(
            isRevoked -> {
              if (!isRevoked) {
                throw HttpProblem.notFound(
                    name + " has no token with that ID; see the list of people for the IDs");
              }
              log(call, "revoked the token " + id);
              return Responses.noContent();
            });
  }

  private CompletionStage<HttpResponse> show(String name) {
    return account(name).thenApply(person -> Bodies.json(person::writeTo));
  }

  private CompletionStage<Person> account(String name) {
    return people
        .get(name)
        .thenApply(
            found ->
                found.orElseThrow(
                    () ->
                        HttpProblem.notFound(
                            "unknown person '" + name + "'; add the person first")));
  }

  /** Only an admin may name another person. */
  private static String name(Call call) {
    String given = call.variable("person");
    // An earlier release may have stored an account with the reserved name.
    boolean isCleanup =
        call.request().method().equals(HttpMethods.DELETE)
            && Attempt.isReserved(given)
            && Attempt.isName(given);
    String name = isCleanup ? Attempt.normalize(given) : Identity.name("the name", given);
    call.identity().requireSelfOr(PersonRole.ADMIN, name);
    return name;
  }

  private static void log(Call call, String change) {
    LOG.atInfo().addKeyValue("person", name(call)).addKeyValue("by", call.name()).log(change);
  }
}
