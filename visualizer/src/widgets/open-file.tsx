import { Button, type ButtonProps, FileButton } from "@mantine/core";
import { type ReactNode, useRef } from "react";

/** A file picker button. */
export function OpenFile(props: {
  onFile: (file: File, ...others: File[]) => void;
  multiple?: boolean;
  /** Chooses all files below a folder. */
  folder?: boolean;
  /** File extensions, such as `.yaml,.yml` (default: any). */
  accept?: string;
  /** The accessible name of the input. */
  label?: string;
  size: NonNullable<ButtonProps["size"]>;
  title?: string;
  loading?: boolean;
  children: ReactNode;
}) {
  const { onFile, accept, label, multiple = false, folder = false, ...buttonProps } = props;
  const reset = useRef<() => void>(null);
  return (
    <FileButton
      resetRef={reset}
      multiple={multiple}
      {...(accept === undefined ? {} : { accept })}
      inputProps={{ "aria-label": label, ...(folder && { webkitdirectory: "" }) }}
      onChange={(chosen) => {
        const [file, ...others] = [chosen ?? []].flat();
        reset.current?.(); // so that the same file can be chosen again
        if (file) {
          onFile(file, ...others);
        }
      }}
    >
      {(button) => <Button variant="default" {...buttonProps} {...button} />}
    </FileButton>
  );
}
