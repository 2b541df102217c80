import type { Problem } from "../../api/problem";
import { TokenForm } from "../../widgets/token-form";
import { Trouble } from "../../widgets/trouble";

/** A result cannot be had: why, and what to do. */
export function Lost(props: { problem: Problem | null; what: string; retry: () => unknown }) {
  const { problem, what, retry } = props;
  if (!problem) {
    return <p className="dim">Looking for it ...</p>;
  }
  if (problem.status === 404) {
    return (
      <Trouble problem={problem}>
        <p>A server keeps a {what} for 90 days. Ask for it again: the same seeds say the same.</p>
      </Trouble>
    );
  }
  return (
    <Trouble problem={problem} retry={retry}>
      {problem.status === 401 && <TokenForm holder="server" />}
    </Trouble>
  );
}
