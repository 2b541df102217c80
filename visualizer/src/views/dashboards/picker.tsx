import { Button, NativeSelect } from "@mantine/core";
import type { Group } from "./catalog";
import styles from "./dashboards.module.css";
import type { SavedDashboard } from "./saved-dashboards";

const PLACEHOLDER = { value: "", label: "Select a dashboard", disabled: true };

/** The list of dashboards, with the buttons that add and remove the user's own. */
export function Picker(props: {
  groups: Group[];
  id: string | undefined;
  /** The open dashboard, if it is saved in this browser. */
  own: SavedDashboard | undefined;
  onSelect: (id: string) => void;
  onAdd: () => void;
  onRemove: (id: string) => void;
}) {
  const { groups, id, own } = props;
  const isListed = groups.some(({ items }) => items.some(({ value }) => value === id));
  return (
    <div className={styles.picker}>
      <NativeSelect
        size="xs"
        aria-label="Dashboard"
        data={isListed ? groups : [PLACEHOLDER, ...groups]}
        value={isListed ? id : ""}
        onChange={(event) => {
          props.onSelect(event.target.value);
        }}
      />
      <Button size="xs" variant="default" onClick={props.onAdd}>
        Open JSON
      </Button>
      {own && (
        <Button
          size="xs"
          variant="default"
          title="Remove this dashboard from the browser"
          onClick={() => {
            props.onRemove(own.id);
          }}
        >
          Remove
        </Button>
      )}
      {own?.isStored === false && (
        <p role="alert" className={styles.problem}>
          Browser storage is full, so a reload loses this dashboard. Remove another one and open it
          again.
        </p>
      )}
    </div>
  );
}
