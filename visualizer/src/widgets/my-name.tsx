import { TextInput } from "@mantine/core";
import { useMyName } from "../state/my-name";

/** An input for the user's display name. */
export function MyName(props: { label?: string; className?: string | undefined }) {
  const [name, setName] = useMyName();
  return (
    <TextInput
      size="xs"
      className={props.className ?? ""}
      {...(props.label === undefined ? { "aria-label": "Your name" } : { label: props.label })}
      placeholder="Your name"
      maxLength={40}
      value={name}
      onChange={(event) => {
        setName(event.currentTarget.value);
      }}
    />
  );
}
