package dev.skew.system.mysql.fault;

import static dev.skew.system.mysql.fault.ServerFaults.errorIf;

import dev.skew.kernel.Reason;
import dev.skew.system.mysql.fault.ServerFault.ChangeSource;
import dev.skew.world.fault.spi.Arguments;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.Verb;
import dev.skew.world.replica.LogPosition;
import dev.skew.world.replica.SourceChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The options of {@code CHANGE REPLICATION SOURCE TO}. One that is absent keeps its value. */
public record ChannelOptions(
    Optional<String> user,
    Optional<Boolean> hasPassword,
    Optional<Boolean> autoPosition,
    Optional<Boolean> getsPublicKey,
    Optional<Boolean> usesTls,
    Optional<Duration> retry,
    Optional<Integer> logFile,
    Optional<Integer> logOffset) {

  public static final String POSITION_WITH_AUTO =
      "ERROR 1776 (HY000): Parameters SOURCE_LOG_FILE, SOURCE_LOG_POS, RELAY_LOG_FILE and RELAY_LOG_POS cannot be set when SOURCE_AUTO_POSITION is active.";

  private static final int FIRST_OFFSET = 4; // the first event follows the magic number

  private static final Flag<Optional<String>> USER =
      Flag.name("user", "").optional("SOURCE_USER; only repl may replicate");
  private static final Flag<Optional<Boolean>> PASSWORD =
      either("password", "set", "empty", "whether there is a SOURCE_PASSWORD");
  private static final Flag<Optional<Boolean>> AUTO_POSITION =
      either("auto-position", "on", "off", "SOURCE_AUTO_POSITION");
  private static final Flag<Optional<Boolean>> PUBLIC_KEY =
      either("public-key", "on", "off", "GET_SOURCE_PUBLIC_KEY");
  private static final Flag<Optional<Boolean>> SSL = either("ssl", "on", "off", "SOURCE_SSL");
  private static final Flag<Optional<Duration>> RETRY =
      Flag.duration("connect-retry", null, "").optional("SOURCE_CONNECT_RETRY");
  private static final Flag<Optional<Integer>> LOG_FILE =
      new Flag<Integer>(
              "log-file",
              "NAME",
              ChannelOptions::fileNumber,
              file -> new LogPosition(file, 0).fileName(),
              null,
              "")
          .optional("SOURCE_LOG_FILE, such as binlog.000007");
  private static final Flag<Optional<Integer>> LOG_POS =
      Flag.count("log-pos", null, "").optional("SOURCE_LOG_POS");

  public ChannelOptions {
    if (retry.filter(time -> time.compareTo(Duration.ofSeconds(1)) < 0).isPresent()) {
      throw new IllegalArgumentException("connect-retry must be at least 1s");
    }
  }

  static Verb.Builder<ChangeSource> declare(Verb.Builder<ChangeSource> command) {
    return command
        .with(USER, change -> change.options().user)
        .with(PASSWORD, change -> change.options().hasPassword)
        .with(AUTO_POSITION, change -> change.options().autoPosition)
        .with(PUBLIC_KEY, change -> change.options().getsPublicKey)
        .with(SSL, change -> change.options().usesTls)
        .with(RETRY, change -> change.options().retry)
        .with(LOG_FILE, change -> change.options().logFile)
        .with(LOG_POS, change -> change.options().logOffset);
  }

  static ChannelOptions of(Arguments args) {
    return new ChannelOptions(
        args.get(USER),
        args.get(PASSWORD),
        args.get(AUTO_POSITION),
        args.get(PUBLIC_KEY),
        args.get(SSL),
        args.get(RETRY),
        args.get(LOG_FILE),
        args.get(LOG_POS));
  }

  private static Flag<Optional<Boolean>> either(String name, String yes, String no, String help) {
    Flag<Boolean> flag =
        new Flag<>(
            name,
            yes + "|" + no,
            text -> {
              if (!text.equals(yes) && !text.equals(no)) {
                throw new IllegalArgumentException(
                    "must be %s or %s, got %s".formatted(yes, no, text));
              }
              return text.equals(yes);
            },
            value -> value ? yes : no,
            null,
            help);
    return flag.optional(help);
  }

  private static int fileNumber(String name) {
    if (!name.matches("binlog\\.(?!0+$)\\d{6,8}")) {
      throw new IllegalArgumentException("must be a file such as binlog.000007, got " + name);
    }
    return Integer.parseInt(name.substring(name.indexOf('.') + 1));
  }

  boolean isEmpty() {
    return Stream.of(
            user, hasPassword, autoPosition, getsPublicKey, usesTls, retry, logFile, logOffset)
        .allMatch(Optional::isEmpty);
  }

  SourceChannel applyTo(SourceChannel channel) {
    return new SourceChannel(
        user.orElse(channel.user()),
        hasPassword.orElse(channel.hasPassword()),
        autoPosition.orElse(channel.autoPosition()),
        getsPublicKey.orElse(channel.getsPublicKey()),
        usesTls.orElse(channel.usesTls()),
        retry.map(Duration::toNanos).orElse(channel.retryNanos()));
  }

  /** The position that the options set, given the receiver's read position; null for none. */
  @Nullable LogPosition position(LogPosition read) {
    return logFile.isEmpty() && logOffset.isEmpty()
        ? null
        : new LogPosition(logFile.orElse(read.file()), logOffset.orElse(FIRST_OFFSET));
  }

  Optional<Reason> refusal(SourceChannel channel) {
    return errorIf(
        (logFile.isPresent() || logOffset.isPresent()) && applyTo(channel).autoPosition(),
        POSITION_WITH_AUTO);
  }
}
