import { Link, useSearchParams } from "wouter";
import { useSandbox } from "../state/sandbox";
import styles from "./query-link.module.css";

/** Opens a query in the Explore view at the selected time. */
export function QueryLink(props: { query: string; about?: string; children?: string }) {
  const { id } = useSandbox();
  const [search] = useSearchParams();
  const at = search.get("at");
  const target = new URLSearchParams({ q: props.query, ...(at === null ? {} : { at }) });
  return (
    <Link
      href={`/sandboxes/${id}/explore?${target.toString()}`}
      className={styles.link}
      title={props.query}
      aria-label={props.about && `Query: ${props.about}`}
    >
      {props.children ?? "query"}
    </Link>
  );
}
