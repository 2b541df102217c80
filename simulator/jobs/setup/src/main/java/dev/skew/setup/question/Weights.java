package dev.skew.setup.question;

/**
 * The weight of each kind of question, from 0 to 100: a judgment of how much a wrong assumption
 * changes the results. The heaviest questions come first, and a terminal shows only the first few.
 */
public final class Weights {

  public static final int SEVERAL_PRODUCTIONS = 100;
  public static final int PARTIAL_METRICS = 100;
  public static final int UNREACHED = 99;
  public static final int UNREAD_WORKLOADS = 98;
  public static final int UNUSED_CORRECTION = 95;
  public static final int CHOSEN_DEPLOYMENT = 90;
  public static final int SKIPPED_ALERTING = 88;
  public static final int NO_PAGER = 87;
  public static final int ASSUMED_DATABASE_PRODUCT = 85;
  public static final int MISSING_VARIABLES = 82;
  public static final int ASSUMED_CALL = 80;
  public static final int LIMIT_RAISED_FOR_STATED_POOLS = 80;
  public static final int UNKNOWN_UPSTREAM = 78;
  public static final int ASSUMED_BINDING_OF_PAGE = 77;
  public static final int UNKNOWN_METRIC_OF_PAGE = 76;
  public static final int ASSUMED_TARGET_OF_PAGE = 75;
  public static final int ASSUMED_ENTRY = 75;
  public static final int REQUIRED_OUTSIDE_SERVICE = 70;
  public static final int ASSUMED_JOB = 70;
  public static final int UNMATCHED_PROBE = 69;
  public static final int ASSUMED_SHARES = 69;
  public static final int SKIPPED_FILE = 68;
  public static final int CONSUMER_IN_CYCLE = 66;
  public static final int CALL_FROM_START_ORDER = 65;
  public static final int ASSUMED_LOAD = 60;
  public static final int METRIC_MISSING_IN_PRODUCTION = 60;
  public static final int OTHER_CHART_VERSION = 60;
  public static final int NAME_ADDED_BY_CORRECTION = 59;
  public static final int EXAMPLE_VARIABLES = 58;
  public static final int ASSUMED_TARGET = 57;
  public static final int ASSUMED_ROUTES = 55;
  public static final int ASSUMED_HEALTH_CHECK = 54;
  public static final int ASSUMED_TASK = 52;
  public static final int ASSUMED_CACHE = 50;
  public static final int SECOND_DATABASE = 50;
  public static final int ASSUMED_ZONES = 46;
  public static final int ASSUMED_SCHEDULE = 45;
  public static final int UNKNOWN_ADDRESS = 45;
  public static final int ASSUMED_BINDING = 42;
  public static final int ASSUMED_CONSUMER = 40;
  public static final int UNOBSERVED_CALL = 40;
  public static final int UNUSED_SETTING = 40;
  public static final int ASSUMED_PUBLISHERS = 38;
  public static final int ASSUMED_WORKERS = 35;
  public static final int LIMIT_RAISED_FOR_ASSUMED_POOLS = 30;
  public static final int OPTIONAL_CALL = 25;
  public static final int SINGLE_ZONE = 20;

  private Weights() {}
}
