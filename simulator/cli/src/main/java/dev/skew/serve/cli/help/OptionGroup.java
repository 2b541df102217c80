package dev.skew.serve.cli.help;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Options that a command's help lists together. It has no effect on parsing.
 *
 * <p>The group of a mixin follows the groups of a command, if that has any. It leaves out the
 * options that the command lacks, or that an earlier group lists.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Repeatable(OptionGroup.All.class)
public @interface OptionGroup {

  /** The title of the only group that {@code --help} shows. The others need {@code --help-all}. */
  String EVERYDAY = "Everyday options";

  String title();

  /** One name of each option, separated by spaces, the most used first. */
  String names();

  /** A mixin whose options this group also lists, unless a group names them. */
  Class<?> restOf() default Void.class;

  /** Holds the repeated annotations. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  @interface All {
    OptionGroup[] value();
  }
}
