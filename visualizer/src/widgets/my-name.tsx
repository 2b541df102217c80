import { TextInput } from "@mantine/core";
import { useMe } from "../state/me";
import { useMyName } from "../state/my-name";
import { useSandbox } from "../state/sandbox";

interface Look {
  label?: string;
  className?: string | undefined;
}

/** The name for actions in a sandbox. In a hosted drill, the server decides it. */
export function ResponderName(props: Look) {
  return !useSandbox().isHosted && <MyName {...props} />;
}

/** An input for the user's display name, unless they are signed in as a person. */
export function MyName(props: Look) {
  const [name, setName] = useMyName();
  if (useMe()?.name !== undefined) {
    return null;
  }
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
