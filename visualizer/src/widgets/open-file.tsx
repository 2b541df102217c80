import { Button, type ButtonProps, FileButton } from "@mantine/core";
import { type ReactNode, useRef } from "react";

/** A button that takes a file from whoever looks at the page. */
export function OpenFile(props: {
  onFile: (file: File, ...others: File[]) => void;
  multiple?: boolean;
  /** Endings of names, as `.yaml,.yml`; any unless given. */
  accept?: string;
  /** What the file is, for those who do not see the button. */
  label?: string;
  size: NonNullable<ButtonProps["size"]>;
  title?: string;
  loading?: boolean;
  children: ReactNode;
}) {
  const { onFile, accept, label, multiple = false, ...look } = props;
  const forget = useRef<() => void>(null);
  return (
    <FileButton
      resetRef={forget}
      multiple={multiple}
      {...(accept === undefined ? {} : { accept })}
      {...(label === undefined ? {} : { inputProps: { "aria-label": label } })}
      onChange={(chosen) => {
        const [file, ...others] = [chosen ?? []].flat();
        forget.current?.(); // so that the same file can be chosen again
        if (file) {
          onFile(file, ...others);
        }
      }}
    >
      {(button) => <Button variant="default" {...look} {...button} />}
    </FileButton>
  );
}
