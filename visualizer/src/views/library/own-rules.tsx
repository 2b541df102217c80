import { Button } from "@mantine/core";
import { OpenFile } from "../../widgets/open-file";

export interface RuleFile {
  readonly name: string;
  readonly text: string;
}

/** Alert rules that watch what is started, in place of those that ship. */
export function OwnRules(props: {
  rules: RuleFile | undefined;
  onChange: (rules: RuleFile | undefined) => void;
}) {
  const { rules, onChange } = props;
  if (rules) {
    return (
      <Button
        size="sm"
        variant="light"
        title="Revert to the built-in rules"
        rightSection={<span aria-hidden>×</span>}
        onClick={() => {
          onChange(undefined);
        }}
      >
        {rules.name}
      </Button>
    );
  }
  return (
    <OpenFile
      size="sm"
      title="Use a Prometheus rule file in new sandboxes (default: built-in rules)"
      accept=".yaml,.yml"
      label="Alert rule file"
      onFile={(file) => {
        void file.text().then((text) => {
          onChange({ name: file.name, text });
        });
      }}
    >
      Upload alert rules
    </OpenFile>
  );
}
