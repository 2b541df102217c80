package dev.skew.serve.journal;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Disables logging during tests that provoke many errors. */
public final class SilentLog implements BeforeEachCallback, AfterEachCallback {

  private static final Logger ROOT = rootLogger();
  private static final Level DEFAULT_LEVEL = ROOT.getLevel();

  /** The number of running tests that use this extension. */
  private static int users;

  @Override
  public void beforeEach(ExtensionContext context) {
    addUsers(1);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    addUsers(-1);
  }

  private static synchronized void addUsers(int change) {
    users += change;
    ROOT.setLevel(users > 0 ? Level.OFF : DEFAULT_LEVEL);
  }

  /** SLF4J returns a substitute logger while another thread initializes it under this lock. */
  @SuppressWarnings("LockOnNonEnclosingClassLiteral")
  private static Logger rootLogger() {
    synchronized (LoggerFactory.class) {
      return (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    }
  }
}
