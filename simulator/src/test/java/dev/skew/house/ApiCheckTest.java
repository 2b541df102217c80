package dev.skew.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Lists the types in {@link Before} as a release, and checks them against {@link After}. */
public class ApiCheckTest {

  private static final String BEFORE = Before.class.getName() + "$";
  private static final String AFTER = After.class.getName() + "$";

  @Test
  void unchangedTypesPass() {
    assertThat(ApiCheck.breaks(ApiListing.lines(List.of(Before.class.getClasses())))).isEmpty();
  }

  @Test
  void aTypeInASignatureMustBeOfferedToo() throws ClassNotFoundException {
    assertThat(ApiCheck.unlistedTypes(ApiListing.lines(List.of(Before.Grown.class))))
        .containsExactly(BEFORE + "Color");
    assertThat(
            ApiCheck.unlistedTypes(
                ApiListing.lines(List.of(Before.Grown.class, Before.Color.class))))
        .isEmpty();
  }

  @Test
  void additionsAndInheritedMethodsPass() {
    assertThat(breaks(Before.Grown.class)).isEmpty();
    assertThat(breaks(Before.Color.class)).isEmpty();
  }

  @Test
  void aMissingOrHiddenTypeIsABreak() {
    assertThat(breaks(Before.Gone.class)).containsExactly("Gone: missing");
    assertThat(breaks(Before.Hidden.class)).containsExactly("Hidden: no longer public");
  }

  @Test
  void aChangeOfKindOrSupertypeIsABreak() {
    assertThat(breaks(Before.Shape.class))
        .containsExactly(
            "Shape: kind changed from 'interface' to 'class'",
            "Shape: no longer open",
            "Shape extends java.lang.Cloneable: missing");
  }

  @Test
  void aNewAbstractMethodBreaksImplementations() {
    assertThat(breaks(Before.Listener.class))
        .containsExactly(
            "Listener#optional()V: now abstract",
            "Listener#added()V: new abstract method",
            "Listener#run()V: new abstract method");
  }

  @Test
  void eachChangedMemberIsNamed() {
    assertThat(breaks(Before.Members.class))
        .containsExactly(
            "Members#<init>(I)V: missing",
            "Members#LIMIT:I: signature changed from '= 1' to '= 2'",
            "Members#count()I: missing",
            "Members#hook()V: now final",
            "Members#names()Ljava/util/List;: signature changed from"
                + " '() java.util.List<java.lang.String>' to '() java.util.List<java.lang.Long>'",
            "Members#narrowed()V: now protected",
            "Members#read()V: exceptions changed from '' to 'java.io.IOException'",
            "Members#shared()V: kind changed from 'static' to ''",
            "Members#size:I: now final",
            "Members#sum([I)V: no longer varargs");
  }

  private static List<String> breaks(Class<?> released) {
    List<String> listing =
        ApiListing.lines(List.of(released)).stream()
            .map(line -> line.replace(BEFORE, AFTER))
            .map(line -> line.replace(BEFORE.replace('.', '/'), AFTER.replace('.', '/')))
            .toList();
    return ApiCheck.breaks(listing).stream().map(line -> line.replace(AFTER, "")).toList();
  }

  public static final class Before {

    public record Grown(List<Before.Color> colors) {}

    public enum Color {
      RED;

      public String label() {
        return name();
      }
    }

    public interface Gone {}

    public interface Hidden {}

    public interface Shape extends Cloneable {}

    public interface Listener {
      default void optional() {}
    }

    public static class Members {
      public static final int LIMIT = 1;
      public int size;

      public Members(int size) {
        this.size = size;
      }

      public static void shared() {}

      public int count() {
        return size;
      }

      public List<String> names() {
        return List.of();
      }

      public void hook() {}

      public void narrowed() {}

      public void read() {}

      public void sum(int... values) {}
    }
  }

  public static final class After {

    public record Grown(List<After.Color> colors, int added) {
      public Grown(List<After.Color> colors) {
        this(colors, 0);
      }
    }

    public interface Labeled {
      default String label() {
        return toString();
      }
    }

    public enum Color implements Labeled {
      RED,
      GREEN
    }

    interface Hidden {}

    public static final class Shape {}

    public interface Listener extends Runnable {
      void optional();

      void added();

      default void harmless() {}
    }

    public static class Members {
      public static final int LIMIT = 2;
      public final int size;

      public Members(long size) {
        this.size = (int) size;
      }

      public void shared() {}

      public long count() {
        return size;
      }

      public List<Long> names() {
        return List.of();
      }

      public final void hook() {}

      protected void narrowed() {}

      public void read() throws IOException {}

      public void sum(int[] values) {}
    }
  }
}
