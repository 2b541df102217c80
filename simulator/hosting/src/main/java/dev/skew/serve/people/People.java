package dev.skew.serve.people;

import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalUnavailableException;
import dev.skew.serve.sandbox.AccessTokens;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The people of a server or cluster. Requests are authenticated from a copy in memory, so a change
 * applies at once on the server that makes it, and within a second on the others.
 */
public final class People {

  public static final int MAX_TOKENS = 20;

  /** Makes a leaked token recognizable to secret scanners. */
  private static final String TOKEN_PREFIX = "skew_";

  private static final Pattern TOKEN = Pattern.compile(TOKEN_PREFIX + "[\\w-]{43}");
  private static final long MAX_AGE_NANOS = 1_000_000_000;

  /** A new token. Its secret is not stored. */
  public record Issued(String id, String secret) {}

  /**
   * The result of reading the journal.
   *
   * @param failure why the people are those of an earlier read; null if they are not
   */
  private record Copy(
      List<Person> people, long atNanos, @Nullable JournalUnavailableException failure) {
    Optional<Person> find(Predicate<Person> test) {
      return people.stream().filter(test).findFirst();
    }

    Copy requireCurrent() {
      if (failure != null) {
        throw failure;
      }
      return this;
    }
  }

  private final PersonStore store;
  private final Executor blocking;
  private volatile Copy copy = new Copy(List.of(), System.nanoTime() - MAX_AGE_NANOS, null);

  public People(Database database, Executor blocking) {
    this.store = new PersonStore(database, Clock.systemUTC());
    this.blocking = blocking;
  }

  /** Whether a bearer token has the form of a personal one. */
  public static boolean isToken(String token) {
    return TOKEN.matcher(token).matches();
  }

  /** Hides the personal tokens in a text, for a log. */
  public static String maskTokens(String text) {
    return TOKEN.matcher(text).replaceAll(TOKEN_PREFIX + "***");
  }

  /** Everyone, as stored now. */
  public CompletionStage<List<Person>> all() {
    return copySince(System.nanoTime()).thenApply(read -> read.requireCurrent().people());
  }

  /** The names of all accounts, as stored now. */
  public CompletionStage<List<String>> names() {
    return all().thenApply(everyone -> everyone.stream().map(Person::name).toList());
  }

  /** A person, as stored now. */
  public CompletionStage<Optional<Person>> get(String name) {
    return findStored(person -> person.name().equals(name));
  }

  /** Authenticates the holder of a token. */
  public CompletionStage<Optional<Person>> withToken(String token) {
    String hash = AccessTokens.hash(token);
    return find(person -> person.tokens().stream().anyMatch(each -> each.hash().equals(hash)));
  }

  /** Authenticates a person whom a proxy has named, and adds an unknown one if that is allowed. */
  public CompletionStage<Optional<Person>> withName(String name, boolean signsUp) {
    return find(person -> person.name().equals(name))
        .thenCompose(
            known ->
                known.isPresent() || !signsUp
                    ? CompletableFuture.completedStage(known)
                    : change(() -> store.addIfAbsent(name, PersonRole.TRAINEE))
                        .thenCompose(added -> get(name)));
  }

  /** Known people keep their access while the journal is unavailable. */
  private CompletionStage<Optional<Person>> find(Predicate<Person> test) {
    return copySince(System.nanoTime() - MAX_AGE_NANOS)
        .thenApply(recent -> recent.find(test))
        .thenCompose(
            found ->
                found.isPresent() ? CompletableFuture.completedStage(found) : findStored(test));
  }

  private CompletionStage<Optional<Person>> findStored(Predicate<Person> test) {
    return copySince(System.nanoTime()).thenApply(read -> read.requireCurrent().find(test));
  }

  /** Adds a person, or changes the role. */
  public CompletionStage<?> put(String name, PersonRole role) {
    return change(() -> store.put(name, role));
  }

  /** Deletes an account and its tokens, and returns whether it existed. */
  public CompletionStage<Boolean> delete(String name) {
    return change(() -> store.delete(name));
  }

  /** Empty if the person is unknown or has {@link #MAX_TOKENS}. */
  public CompletionStage<Optional<Issued>> issueToken(String name, String label) {
    String id = UUID.randomUUID().toString().substring(0, 8);
    String secret = TOKEN_PREFIX + AccessTokens.generate();
    return change(() -> store.addToken(name, id, AccessTokens.hash(secret), label, MAX_TOKENS))
        .thenApply(isAdded -> isAdded ? Optional.of(new Issued(id, secret)) : Optional.empty());
  }

  /** Returns whether the person had the token. */
  public CompletionStage<Boolean> revokeToken(String name, String id) {
    return change(() -> store.deleteToken(name, id));
  }

  private CompletionStage<Boolean> change(IntSupplier statement) {
    return CompletableFuture.supplyAsync(
        () -> {
          int rows = statement.getAsInt();
          readSince(System.nanoTime()).requireCurrent();
          return rows > 0;
        },
        blocking);
  }

  private CompletionStage<Copy> copySince(long nanos) {
    Copy latest = copy;
    return latest.atNanos() - nanos > 0
        ? CompletableFuture.completedStage(latest)
        : CompletableFuture.supplyAsync(() -> readSince(nanos), blocking);
  }

  /** Requests that wait at the same time share one read. */
  private synchronized Copy readSince(long nanos) {
    if (copy.atNanos() - nanos <= 0) {
      long startNanos = System.nanoTime();
      try {
        copy = new Copy(store.all(), startNanos, null);
      } catch (JournalUnavailableException e) {
        copy = new Copy(copy.people(), System.nanoTime(), e);
      }
    }
    return copy;
  }
}
