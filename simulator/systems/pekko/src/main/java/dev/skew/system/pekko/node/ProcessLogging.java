package dev.skew.system.pekko.node;

import dev.skew.system.pekko.process.LogRecord;
import dev.skew.system.pekko.process.SimulatedProcess;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/** The only backend of SLF4J in a node. It passes each line from INFO up to the current process. */
public final class ProcessLogging implements SLF4JServiceProvider {

  private final IMarkerFactory markers = new BasicMarkerFactory();
  private final MDCAdapter context = new NOPMDCAdapter();

  @Override
  public ILoggerFactory getLoggerFactory() {
    return ProcessLogger::new;
  }

  @Override
  public IMarkerFactory getMarkerFactory() {
    return markers;
  }

  @Override
  public MDCAdapter getMDCAdapter() {
    return context;
  }

  @Override
  public String getRequestedApiVersion() {
    return "2.0";
  }

  @Override
  public void initialize() {}

  private static final class ProcessLogger extends LegacyAbstractLogger {

    private static final long serialVersionUID = 1L;

    ProcessLogger(String name) {
      this.name = name;
    }

    @Override
    protected void handleNormalizedLoggingCall(
        Level level,
        @Nullable Marker marker,
        @Nullable String pattern,
        @Nullable Object @Nullable [] arguments,
        @Nullable Throwable cause) {
      String message = MessageFormatter.basicArrayFormat(pattern, arguments);
      LogRecord.Level own =
          switch (level) {
            case ERROR -> LogRecord.Level.ERROR;
            case WARN -> LogRecord.Level.WARN;
            case INFO, DEBUG, TRACE -> LogRecord.Level.INFO;
          };
      SimulatedProcess.current().host().log(new LogRecord(own, name, withCause(message, cause)));
    }

    /** Pekko wraps the failure of an actor, so the root cause tells most. */
    private static String withCause(@Nullable String message, @Nullable Throwable cause) {
      if (cause == null) {
        return String.valueOf(message);
      }
      Throwable root = cause;
      for (int depth = 0; root.getCause() != null && depth < 10; depth++) {
        root = root.getCause();
      }
      return message + ": " + root;
    }

    @Override
    protected @Nullable String getFullyQualifiedCallerName() {
      return null;
    }

    @Override
    public boolean isTraceEnabled() {
      return false;
    }

    @Override
    public boolean isDebugEnabled() {
      return false;
    }

    @Override
    public boolean isInfoEnabled() {
      return true;
    }

    @Override
    public boolean isWarnEnabled() {
      return true;
    }

    @Override
    public boolean isErrorEnabled() {
      return true;
    }
  }
}
