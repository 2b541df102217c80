package dev.skew.house;

import static java.util.stream.Collectors.joining;

import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A class as a program in another package sees it, with everything that it inherits. */
final class ApiType {

  private final Class<?> type;
  private final Map<Class<?>, Type> supertypes = new LinkedHashMap<>();
  private final Map<Type, Type> arguments = new HashMap<>();

  ApiType(Class<?> type) {
    this.type = type;
    collectSupertypes(type);
  }

  static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  static boolean isVisible(Class<?> type) {
    Class<?> outer = type.getDeclaringClass();
    return isVisible(type.getModifiers()) && (outer == null || isVisible(outer));
  }

  ApiEntry entry() {
    List<String> flags = new ArrayList<>(List.of(kind()));
    if (type.isMemberClass() && !Modifier.isStatic(type.getModifiers())) {
      flags.add("inner");
    }
    if (Modifier.isProtected(type.getModifiers())) {
      flags.add("protected");
    }
    if (!type.isInterface() && !type.isEnum() && Modifier.isAbstract(type.getModifiers())) {
      flags.add("abstract");
    }
    if (isOpen()) {
      flags.add("open");
    }
    return new ApiEntry(type.getName(), flags, declare(type.getTypeParameters()), "");
  }

  /** The visible supertypes, direct or not. */
  List<Class<?>> supertypes() {
    return supertypes.keySet().stream().filter(ApiType::isVisible).toList();
  }

  ApiEntry entry(Class<?> supertype) {
    Type generic = supertypes.getOrDefault(supertype, supertype);
    String generics = generic instanceof Class ? "" : render(generic);
    return new ApiEntry(supertype.getName(), List.of("supertype"), generics, "");
  }

  /** The visible members by name and descriptor, in each case the one that the JVM resolves. */
  SortedMap<String, Member> members() {
    List<Member> found = new ArrayList<>(List.of(type.getDeclaredConstructors()));
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      found.addAll(List.of(each.getDeclaredFields()));
      found.addAll(List.of(each.getDeclaredMethods()));
    }
    found.addAll(List.of(type.getFields()));
    found.addAll(List.of(type.getMethods()));
    SortedMap<String, Member> members = new TreeMap<>();
    found.forEach(member -> members.putIfAbsent(name(member), member));
    members.values().removeIf(member -> !isVisible(member.getModifiers()));
    return members;
  }

  ApiEntry entry(Member member) {
    int shown = Modifier.PROTECTED | Modifier.STATIC | Modifier.FINAL | Modifier.ABSTRACT;
    int modifiers = member.getModifiers() & shown;
    if (member instanceof Field field) {
      return new ApiEntry(name(field), flags("field", modifiers), generics(field), "");
    }
    Executable code = (Executable) member;
    if (!isOpen()) {
      modifiers &= ~(Modifier.FINAL | Modifier.ABSTRACT);
    }
    List<String> flags = flags(code instanceof Method ? "method" : "constructor", modifiers);
    if (code.isVarArgs()) {
      flags.add("varargs");
    }
    return new ApiEntry(name(code), flags, generics(code), checkedExceptions(code));
  }

  /** The result type followed by the parameter types, or the type of a field. */
  static List<Type> signature(Member member) {
    if (member instanceof Executable code) {
      Type result = code instanceof Method method ? method.getGenericReturnType() : void.class;
      return Stream.concat(Stream.of(result), Stream.of(code.getGenericParameterTypes())).toList();
    }
    return List.of(((Field) member).getGenericType());
  }

  private boolean isOpen() {
    return !type.isSealed()
        && !Modifier.isFinal(type.getModifiers())
        && (type.isInterface()
            || Stream.of(type.getDeclaredConstructors())
                .anyMatch(constructor -> isVisible(constructor.getModifiers())));
  }

  private String kind() {
    if (type.isInterface()) {
      return type.isAnnotation() ? "annotation" : "interface";
    }
    if (type.isEnum()) {
      return "enum";
    }
    return type.isRecord() ? "record" : "class";
  }

  private void collectSupertypes(Class<?> subtype) {
    List<Type> direct = new ArrayList<>(List.of(subtype.getGenericInterfaces()));
    Stream.ofNullable(subtype.getGenericSuperclass()).forEach(direct::add);
    for (Type each : direct) {
      Class<?> raw = (Class<?>) (each instanceof ParameterizedType p ? p.getRawType() : each);
      if (each instanceof ParameterizedType parameterized) {
        Type[] actual = parameterized.getActualTypeArguments();
        for (int i = 0; i < actual.length; i++) {
          arguments.put(raw.getTypeParameters()[i], actual[i]);
        }
      }
      supertypes.putIfAbsent(raw, each);
      collectSupertypes(raw);
    }
  }

  private static List<String> flags(String kind, int modifiers) {
    return new ArrayList<>(List.of((kind + " " + Modifier.toString(modifiers)).split(" ")));
  }

  private static String name(Member member) {
    if (member instanceof Method method) {
      return method.getName() + descriptor(method.getReturnType(), method);
    }
    if (member instanceof Constructor<?> constructor) {
      return "<init>" + descriptor(void.class, constructor);
    }
    return member.getName() + ":" + ((Field) member).getType().descriptorString();
  }

  private static String descriptor(Class<?> result, Executable code) {
    return MethodType.methodType(result, code.getParameterTypes()).toMethodDescriptorString();
  }

  private static String checkedExceptions(Executable code) {
    return Stream.of(code.getExceptionTypes())
        .filter(each -> !RuntimeException.class.isAssignableFrom(each))
        .filter(each -> !Error.class.isAssignableFrom(each))
        .map(Class::getName)
        .sorted()
        .collect(joining(" "));
  }

  /** A constant is listed with its value, because javac copies the value into the caller. */
  private String generics(Field field) {
    boolean fixed =
        Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers());
    if (fixed && (field.getType().isPrimitive() || field.getType() == String.class)) {
      try {
        field.setAccessible(true);
        return ("= " + field.get(null)).replace("\n", "\\n").replace("|", "\\|").strip();
      } catch (IllegalAccessException e) {
        throw new LinkageError(field.toString(), e);
      }
    }
    return field.getGenericType() instanceof Class ? "" : render(field.getGenericType());
  }

  private String generics(Executable code) {
    List<Type> signature = signature(code);
    if (code.getTypeParameters().length == 0
        && signature.stream().allMatch(each -> bound(each) instanceof Class)) {
      return "";
    }
    return "%s(%s) %s"
        .formatted(
            declare(code.getTypeParameters()),
            render(signature.subList(1, signature.size()), ", "),
            render(signature.get(0)));
  }

  private String declare(TypeVariable<?>[] variables) {
    return variables.length == 0
        ? ""
        : Stream.of(variables)
            .map(each -> render(each) + bounds(" extends ", each.getBounds()))
            .collect(joining(", ", "<", ">"));
  }

  private String bounds(String keyword, Type[] bounds) {
    List<Type> real = Stream.of(bounds).filter(each -> !each.equals(Object.class)).toList();
    return real.isEmpty() ? "" : keyword + render(real, " & ");
  }

  /** Replaces a type variable of a supertype with the argument that this type gives it. */
  private Type bound(Type generic) {
    Type argument = arguments.get(generic);
    return argument == null ? generic : bound(argument);
  }

  private String render(List<Type> types, String separator) {
    return types.stream().map(this::render).collect(joining(separator));
  }

  /** Type variables are numbered, T for a type's and M for a method's, so they can be renamed. */
  private String render(Type unbound) {
    Type generic = bound(unbound);
    if (generic instanceof TypeVariable<?> variable) {
      var owner = variable.getGenericDeclaration();
      return (owner instanceof Class ? "T" : "M")
          + List.of(owner.getTypeParameters()).indexOf(variable);
    }
    if (generic instanceof ParameterizedType parameterized) {
      String actual = render(List.of(parameterized.getActualTypeArguments()), ", ");
      return render(parameterized.getRawType()) + "<" + actual + ">";
    }
    if (generic instanceof WildcardType wildcard) {
      return "?"
          + bounds(" extends ", wildcard.getUpperBounds())
          + bounds(" super ", wildcard.getLowerBounds());
    }
    if (generic instanceof GenericArrayType array) {
      return render(array.getGenericComponentType()) + "[]";
    }
    return generic.getTypeName();
  }
}
