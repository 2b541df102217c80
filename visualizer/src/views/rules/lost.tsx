import type { Problem } from "../../api/problem";
import { TokenForm } from "../../widgets/token-form";
import { Trouble } from "../../widgets/trouble";

/** A result cannot be had: why, and what to do. */
export function Lost(props: { problem: Problem | null; retry: () => unknown }) {
  const { problem, retry } = props;
  if (!problem) {
    return <p className="dim">Loading…</p>;
  }
  if (problem.status === 404) {
    return (
      <Trouble problem={problem}>
        <p>Results are retained for 90 days. Run the same seeds again to reproduce this one.</p>
      </Trouble>
    );
  }
  return (
    <Trouble problem={problem} retry={retry}>
      {problem.status === 401 && <TokenForm holder="server" />}
    </Trouble>
  );
}
