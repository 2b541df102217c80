package dev.skew.system.pekko.rewrite;

import dev.skew.system.pekko.process.DetachedProcess;
import dev.skew.system.pekko.standin.ProcessRandom;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;

/** Rewrites one class so that its time, chance and threads are those of the simulation. */
final class ClassRewriter extends ClassVisitor {

  /** The class is final, so a stand-in can only take its place in every signature. */
  private static final SimpleRemapper THREAD_LOCAL_RANDOM =
      new SimpleRemapper(
          Opcodes.ASM9,
          "java/util/concurrent/ThreadLocalRandom",
          Type.getInternalName(ProcessRandom.class));

  private final boolean isShared;
  private String className = "";

  private ClassRewriter(ClassVisitor next, boolean isShared) {
    super(Opcodes.ASM9, next);
    this.isShared = isShared;
  }

  /**
   * @param isShared whether all nodes and runs share the class
   */
  static byte[] rewrite(byte[] classFile, boolean isShared) {
    ClassWriter writer = new ClassWriter(0);
    ClassVisitor remapper = new ClassRemapper(writer, THREAD_LOCAL_RANDOM);
    new ClassReader(classFile).accept(new ClassRewriter(remapper, isShared), 0);
    return writer.toByteArray();
  }

  @Override
  public void visit(
      int version,
      int access,
      String name,
      @Nullable String signature,
      @Nullable String superName,
      String[] interfaces) {
    className = name;
    String parent = superName == null ? null : StandIns.classFor(superName);
    super.visit(version, access, name, signature, parent, interfaces);
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    MethodVisitor method =
        new CallRewriter(
            super.visitMethod(access, name, descriptor, signature, exceptions), className);
    if (isShared && name.equals("<clinit>")) {
      return new DetachedInitializer(method);
    }
    Call observer = PekkoHooks.observerOf(className, name);
    return observer == null ? method : new ObservedMethod(method, observer);
  }

  /** Passes {@code this} to an observer before the method's own code. */
  private static final class ObservedMethod extends MethodVisitor {

    private final Call observer;

    ObservedMethod(MethodVisitor next, Call observer) {
      super(Opcodes.ASM9, next);
      this.observer = observer;
    }

    @Override
    public void visitCode() {
      super.visitCode();
      super.visitVarInsn(Opcodes.ALOAD, 0);
      super.visitMethodInsn(
          Opcodes.INVOKESTATIC, observer.owner(), observer.name(), observer.descriptor(), false);
    }
  }

  /** Runs a static initializer in a {@link DetachedProcess}. */
  private static final class DetachedInitializer extends MethodVisitor {

    private static final String DETACHED = Type.getInternalName(DetachedProcess.class);

    private final Label start = new Label();

    DetachedInitializer(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitCode() {
      super.visitCode();
      call("enter");
      super.visitLabel(start);
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode == Opcodes.RETURN) {
        call("leave");
      }
      super.visitInsn(opcode);
    }

    /** The handler comes last, so the initializer's own handlers take precedence. */
    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
      Label handler = new Label();
      super.visitTryCatchBlock(start, handler, handler, null);
      super.visitLabel(handler);
      super.visitFrame(Opcodes.F_FULL, 0, null, 1, new Object[] {"java/lang/Throwable"});
      call("leave");
      super.visitInsn(Opcodes.ATHROW);
      super.visitMaxs(maxStack, maxLocals);
    }

    private void call(String method) {
      super.visitMethodInsn(Opcodes.INVOKESTATIC, DETACHED, method, "()V", false);
    }
  }
}
