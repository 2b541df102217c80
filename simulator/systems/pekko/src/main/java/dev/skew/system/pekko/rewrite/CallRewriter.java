package dev.skew.system.pekko.rewrite;

import dev.skew.system.pekko.process.Hazard;
import dev.skew.system.pekko.standin.CollectionCalls;
import dev.skew.system.pekko.standin.FutureCalls;
import dev.skew.system.pekko.standin.HashCalls;
import dev.skew.system.pekko.standin.ProcessCalls;
import dev.skew.system.pekko.standin.RandomCalls;
import dev.skew.system.pekko.standin.RefusedCalls;
import dev.skew.system.pekko.standin.TimeCalls;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Redirects the calls of one method. It adds no branches, so the stack map frames stay valid. */
final class CallRewriter extends MethodVisitor {

  /** The most values that added instructions put on the stack. */
  private static final int ADDED_STACK = 2;

  private static final String EXECUTOR = "Ljava/util/concurrent/Executor;";
  private static final Call HASH = standIn(HashCalls.class, "of", "(Ljava/lang/Object;)I");
  private static final Call IDENTITY_HASH =
      standIn(HashCalls.class, "identityHashCode", "(Ljava/lang/Object;)I");

  private static final Set<String> FUTURES =
      Set.of(
          "java/util/concurrent/CompletableFuture",
          "java/util/concurrent/CompletionStage",
          "scala/concurrent/impl/FutureConvertersImpl$CF");

  private final String caller;

  /**
   * @param caller the internal name of the method's class
   */
  CallRewriter(MethodVisitor next, String caller) {
    super(Opcodes.ASM9, next);
    this.caller = caller;
  }

  @Override
  public void visitTypeInsn(int opcode, String type) {
    super.visitTypeInsn(opcode, opcode == Opcodes.NEW ? StandIns.classFor(type) : type);
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
    super.visitFieldInsn(opcode, owner, name, descriptor);
    boolean isRead = opcode == Opcodes.GETSTATIC || opcode == Opcodes.GETFIELD;
    if (isRead && PekkoHooks.isSharedCounter(owner, descriptor, opcode == Opcodes.GETSTATIC)) {
      invoke(standIn(ProcessCalls.class, "ownCopy", "(" + descriptor + ")" + descriptor));
    }
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean isInterface) {
    Call call = new Call(owner, name, descriptor);
    refuseIfNeeded(call);
    if (opcode == Opcodes.INVOKESPECIAL) {
      invokeSpecial(call, isInterface);
      return;
    }
    boolean isStatic = opcode == Opcodes.INVOKESTATIC;
    Call standIn = standInFor(call, isStatic);
    if (standIn != null) {
      invoke(standIn);
      return;
    }
    if (opcode == Opcodes.INVOKEVIRTUAL && name.equals("start") && descriptor.equals("()V")) {
      super.visitInsn(Opcodes.DUP);
      invoke(standIn(RefusedCalls.class, "refuseIfThread", "(Ljava/lang/Object;)V"));
    }
    super.visitMethodInsn(opcode, owner, name, withExecutor(call), isInterface);
    if (isStatic && hasRandomOrder(call)) {
      String type = "L" + owner + ";";
      invoke(standIn(CollectionCalls.class, "ordered", "(" + type + ")" + type));
    }
  }

  private @Nullable Call standInFor(Call call, boolean isStatic) {
    if (!isStatic && isHashCode(call) && !call.owner().equals("java/lang/String")) {
      return HASH;
    }
    Call ofJdk = StandIns.of(call);
    return ofJdk != null ? ofJdk : PekkoHooks.standInFor(caller, call, isStatic);
  }

  /** A constructor, or a method of the superclass. */
  private void invokeSpecial(Call call, boolean isInterface) {
    if (isHashCode(call) && call.owner().equals("java/lang/Object")) {
      invoke(IDENTITY_HASH);
      return;
    }
    String descriptor = call.isConstructor() ? withTimeOrSeed(call) : withExecutor(call);
    super.visitMethodInsn(
        Opcodes.INVOKESPECIAL,
        StandIns.classFor(call.owner()),
        call.name(),
        descriptor,
        isInterface);
  }

  /** Passes a value to a constructor that would take it from the machine. */
  private String withTimeOrSeed(Call constructor) {
    if (!constructor.descriptor().equals("()V")) {
      return constructor.descriptor();
    }
    switch (constructor.owner()) {
      case "java/util/Date" -> invoke(standIn(TimeCalls.class, "currentTimeMillis", "()J"));
      case "java/util/SplittableRandom" -> invoke(standIn(RandomCalls.class, "seed", "()J"));
      default -> {
        return constructor.descriptor();
      }
    }
    return "(J)V";
  }

  /** Passes the process as the executor to a call that would use the JDK's common pool. */
  private String withExecutor(Call call) {
    if (!call.name().endsWith("Async")
        || !FUTURES.contains(call.owner())
        || call.descriptor().contains(EXECUTOR + ")")) {
      return call.descriptor();
    }
    invoke(standIn(FutureCalls.class, "commonPool", "()" + EXECUTOR));
    return call.descriptor().replace(")", EXECUTOR + ")");
  }

  /** A method reference names its method in an argument. */
  @Override
  public void visitInvokeDynamicInsn(
      String name, String descriptor, Handle bootstrap, Object... arguments) {
    Object[] redirected = arguments.clone();
    String captured = descriptor;
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i] instanceof Handle target && target.getTag() >= Opcodes.H_INVOKEVIRTUAL) {
        Handle standIn = redirect(target);
        redirected[i] = standIn;
        captured = withReceiverOf(standIn, target, captured);
      }
    }
    super.visitInvokeDynamicInsn(name, captured, bootstrap, redirected);
  }

  private Handle redirect(Handle target) {
    Call call = new Call(target.getOwner(), target.getName(), target.getDesc());
    refuseIfNeeded(call);
    if (call.owner().equals("java/lang/Thread") && call.name().equals("start")) {
      refuse(Hazard.THREAD, call);
    }
    if (target.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
      String type = StandIns.classFor(call.owner());
      return new Handle(target.getTag(), type, call.name(), call.descriptor(), false);
    }
    Call standIn = standInFor(call, target.getTag() == Opcodes.H_INVOKESTATIC);
    return standIn == null || target.getTag() == Opcodes.H_INVOKESPECIAL
        ? target
        : new Handle(
            Opcodes.H_INVOKESTATIC, standIn.owner(), standIn.name(), standIn.descriptor(), false);
  }

  /** A static method must capture a bound receiver with exactly the type of its parameter. */
  private static String withReceiverOf(Handle standIn, Handle original, String captured) {
    Type[] values = Type.getArgumentTypes(captured);
    if (standIn.getTag() == original.getTag() || values.length == 0) {
      return captured;
    }
    values[0] = Type.getArgumentTypes(standIn.getDesc())[0];
    return Type.getMethodDescriptor(Type.getReturnType(captured), values);
  }

  private void refuseIfNeeded(Call call) {
    Hazard hazard = Refusals.of(call);
    if (hazard != null) {
      refuse(hazard, call);
    }
  }

  private void refuse(Hazard hazard, Call call) {
    String type = Type.getDescriptor(Hazard.class);
    super.visitFieldInsn(
        Opcodes.GETSTATIC, Type.getInternalName(Hazard.class), hazard.name(), type);
    super.visitLdcInsn(call.label());
    invoke(standIn(RefusedCalls.class, "refuse", "(" + type + "Ljava/lang/String;)V"));
  }

  @Override
  public void visitMaxs(int maxStack, int maxLocals) {
    super.visitMaxs(maxStack + ADDED_STACK, maxLocals);
  }

  private void invoke(Call method) {
    super.visitMethodInsn(
        Opcodes.INVOKESTATIC, method.owner(), method.name(), method.descriptor(), false);
  }

  private static boolean isHashCode(Call call) {
    return call.name().equals("hashCode") && call.descriptor().equals("()I");
  }

  private static boolean hasRandomOrder(Call call) {
    return (call.owner().equals("java/util/Set") || call.owner().equals("java/util/Map"))
        && call.descriptor().endsWith(")L" + call.owner() + ";");
  }

  private static Call standIn(Class<?> holder, String name, String descriptor) {
    return new Call(Type.getInternalName(holder), name, descriptor);
  }
}
