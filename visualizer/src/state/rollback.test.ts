// @vitest-environment jsdom
import { renderHook } from "@testing-library/react";
import { expect, it } from "vitest";
import { useRollback } from "./rollback";

it("reports the time before a rollback until the clock catches up", () => {
  const { result, rerender } = renderHook(useRollback, { initialProps: 10 });
  const results = [20, 15, 19, 20, 21].map((now) => {
    rerender(now);
    return result.current;
  });

  expect(results).toEqual([undefined, 20, 20, undefined, undefined]);
});
