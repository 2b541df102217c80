package dev.skew.rehearse.shell.text.jq;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import dev.skew.rehearse.shell.RelationalOperator;
import dev.skew.rehearse.shell.text.Budget;
import java.math.BigInteger;
import java.util.Comparator;
import net.thisptr.jackson.jq.exception.JsonQueryException;
import net.thisptr.jackson.jq.internal.misc.JsonNodeComparator;
import net.thisptr.jackson.jq.internal.operators.BinaryOperator;

/**
 * An operator that keeps integers of up to 64 bits exact. The library compares them as doubles and
 * lets arithmetic wrap around, which gives wrong answers for etcd's IDs.
 */
record ExactOperator(BinaryOperator inner) implements BinaryOperator {

  static final Comparator<JsonNode> ORDER =
      new JsonNodeComparator() {
        private static final long serialVersionUID = 1L;

        @Override
        protected int compareNumberNode(JsonNode left, JsonNode right) {
          return left.isIntegralNumber() && right.isIntegralNumber()
              ? left.bigIntegerValue().compareTo(right.bigIntegerValue())
              : super.compareNumberNode(left, right);
        }
      };

  static JsonNode integer(BigInteger value) {
    if (value.bitLength() < Integer.SIZE) {
      return IntNode.valueOf(value.intValue());
    }
    if (value.bitLength() < Long.SIZE) {
      return LongNode.valueOf(value.longValue());
    }
    return value.bitLength() == Long.SIZE
        ? BigIntegerNode.valueOf(value)
        : DoubleNode.valueOf(value.doubleValue());
  }

  @Override
  public JsonNode apply(ObjectMapper mapper, JsonNode left, JsonNode right)
      throws JsonQueryException {
    Meter meter = Meter.current();
    String image = image();
    if (image.matches("[<>]=?|[=!]=")) {
      meter.budget().scan(Math.min(meter.size(left), meter.size(right)));
      return BooleanNode.valueOf(RelationalOperator.holds(image, ORDER.compare(left, right)));
    }
    if (left.isIntegralNumber() && right.isIntegralNumber()) {
      BigInteger a = left.bigIntegerValue();
      BigInteger b = right.bigIntegerValue();
      return switch (image) {
        case "+" -> integer(a.add(b));
        case "-" -> integer(a.subtract(b));
        case "*" -> integer(a.multiply(b));
        case "%" -> b.signum() == 0 ? inner.apply(mapper, left, right) : integer(a.remainder(b));
        default -> inner.apply(mapper, left, right);
      };
    }
    if (image.equals("*") && left.isTextual() != right.isTextual()) {
      double times = (left.isTextual() ? right : left).asDouble();
      Budget.requireLength((long) (times * meter.size(left.isTextual() ? left : right)));
    } else if (!image.equals("+")) {
      meter.budget().scan(meter.size(left) + meter.size(right));
    }
    return inner.apply(mapper, left, right);
  }

  @Override
  public String image() {
    return inner.image();
  }
}
