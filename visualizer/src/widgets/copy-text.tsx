import { Button } from "@mantine/core";
import { useCopy } from "../state/copy";

/** A button that copies text and confirms it. */
export function CopyText(props: { text: string; children: string }) {
  const [isCopied, copy] = useCopy(props.text);
  return (
    <Button size="compact-xs" variant="default" onClick={copy}>
      {isCopied ? "Copied" : props.children}
    </Button>
  );
}
