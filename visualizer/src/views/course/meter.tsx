import { Progress } from "@mantine/core";
import type { ReactNode } from "react";

/** A count in words, above a bar of the same count. */
export function Meter(props: { done: number; total: number; children: ReactNode }) {
  return (
    <div>
      <p className="dim">{props.children}</p>
      <Progress value={(100 * props.done) / props.total} size="sm" color="var(--ok)" aria-hidden />
    </div>
  );
}
