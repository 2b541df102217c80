import { Button, type ButtonProps, FileButton } from "@mantine/core";
import { type ReactNode, useRef } from "react";

/** A button that takes a file from whoever looks at the page. */
export function OpenFile(props: {
  onFile: (file: File) => void;
  /** Endings of names, as `.yaml,.yml`; any unless given. */
  accept?: string;
  /** What the file is, for those who do not see the button. */
  label?: string;
  size: NonNullable<ButtonProps["size"]>;
  title?: string;
  loading?: boolean;
  children: ReactNode;
}) {
  const { onFile, accept, label, ...look } = props;
  const forget = useRef<() => void>(null);
  return (
    <FileButton
      resetRef={forget}
      {...(accept === undefined ? {} : { accept })}
      {...(label === undefined ? {} : { inputProps: { "aria-label": label } })}
      onChange={(file) => {
        forget.current?.(); // so that the same file can be chosen again
        if (file) {
          onFile(file);
        }
      }}
    >
      {(button) => <Button variant="default" {...look} {...button} />}
    </FileButton>
  );
}
