import type { Participant } from "../../state/channel";
import styles from "./team.module.css";

/** A participant's name, presence and roles. */
export function Person(props: { of: Participant; isYou?: boolean }) {
  const { name, roles, online, withdrawn } = props.of;
  const presence = online ? "online" : "away";
  const notes = withdrawn ? [...roles, "link withdrawn"] : roles;
  return (
    <span className={styles.person}>
      <span role="img" aria-label={presence} title={presence} data-online={online} />
      <b>{name}</b>
      {props.isYou && " (you)"} <span className="dim">{notes.join(", ")}</span>
    </span>
  );
}
