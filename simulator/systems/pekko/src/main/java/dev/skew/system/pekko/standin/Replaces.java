package dev.skew.system.pekko.standin;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a static method that is called in place of the method with the same name in some classes.
 * In place of an instance method, it takes the receiver as its first parameter.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Replaces {

  Class<?>[] value();

  /** The name of the replaced method, if the stand-in cannot have it. */
  String name() default "";
}
