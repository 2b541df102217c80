import { absoluteUrl } from "../../base/base-path";
import { useMe } from "../../state/me";
import { DEFAULT_SPEED } from "../../state/start";
import { CopyText } from "../../widgets/copy-text";
import styles from "./home.module.css";
import { STARTER } from "./kinds";
import { SEED } from "./start-button";

/** A folded command that creates a sandbox on this server. */
export function ExampleRequest() {
  const me = useMe();
  const command = [
    `curl ${absoluteUrl("/api/sandboxes")}`,
    ...(me?.via === "none" ? [] : ['-H "Authorization: Bearer $SKEW_TOKEN"']),
    `-d '${JSON.stringify({ scenario: STARTER, seed: SEED, speed: DEFAULT_SPEED })}'`,
  ].join(" \\\n  ");
  return (
    <details className={styles.command}>
      <summary>Example request</summary>
      <pre>{command}</pre>
      <CopyText text={command}>Copy command</CopyText>{" "}
      <a href={absoluteUrl("/openapi.json")}>OpenAPI spec</a>
    </details>
  );
}
