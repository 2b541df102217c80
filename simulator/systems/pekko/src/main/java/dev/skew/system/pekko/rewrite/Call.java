package dev.skew.system.pekko.rewrite;

import java.lang.reflect.Method;
import org.objectweb.asm.Type;

/**
 * A method as a class file names it.
 *
 * @param owner the internal name of the class on which it is called
 */
record Call(String owner, String name, String descriptor) {

  static Call of(Method method) {
    return new Call(
        Type.getInternalName(method.getDeclaringClass()),
        method.getName(),
        Type.getMethodDescriptor(method));
  }

  /** The static method of another class that takes this method's receiver first. */
  Call asStaticIn(String standIn) {
    return new Call(standIn, name, "(L" + owner + ";" + descriptor.substring(1));
  }

  boolean isConstructor() {
    return name.equals("<init>");
  }

  /** As a Java programmer writes it, such as {@code Thread.sleep} or {@code new Socket}. */
  String label() {
    String type = owner.substring(owner.lastIndexOf('/') + 1);
    return isConstructor() ? "new " + type : type + "." + name;
  }
}
