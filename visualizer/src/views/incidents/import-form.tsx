import { Button, NativeSelect, Textarea, TextInput } from "@mantine/core";
import { useState } from "react";
import type { Problem } from "../../api/problem";
import { OpenFile } from "../../widgets/open-file";
import { useImport } from "./incidents";
import styles from "./incidents.module.css";
import { Failure } from "./messages";

interface Upload {
  readonly name: string;
  readonly base64: string;
  readonly isMetrics: boolean;
}

const MAX_BYTES = 64 << 20;
const METRICS = /\.(om|prom|openmetrics|gz)$/i;
const EXAMPLE = `# Timeline, 2024-03-05
- 14:32 UTC etcd-1 crashes
- 14:36 UTC The on-call engineer is paged
- 14:47 UTC etcd-1 is restarted`;

/** Fields that appear once an error mentions them. A missing date hides a missing zone. */
const EXTRA_FIELDS = [
  { key: "zone", trigger: /--(zone|date)/, label: "Time zone (--zone)", example: "Europe/Paris" },
  { key: "date", trigger: /--(zone|date)/, label: "Date (--date)", example: "2024-03-05" },
  { key: "select", trigger: /^select one of/, label: "Incident", example: "" },
] as const;

type FieldValues = Partial<Record<"name" | (typeof EXTRA_FIELDS)[number]["key"], string>>;

export function ImportForm(props: { onImport: (id: string) => void }) {
  const [text, setText] = useState("");
  const [values, setValues] = useState<FieldValues>({});
  const { uploads, setUploads, add, unreadable } = useUploads();
  const create = useImport();
  const submit = () => {
    const files = (isMetrics: boolean) =>
      uploads
        .filter((each) => each.isMetrics === isMetrics)
        .map(({ name, base64 }) => ({ name, base64 }));
    const [metrics] = files(true);
    const body = {
      ...Object.fromEntries(Object.entries(values).filter(([, value]) => value.trim() !== "")),
      timelines: [...(text.trim() === "" ? [] : [{ name: "pasted", text }]), ...files(false)],
      ...(metrics && { metrics }),
    };
    create.mutate(body, {
      onSuccess: ({ id }) => {
        props.onImport(id);
      },
      onError: (problem) => {
        setValues((given) => ({ ...requiredFields(problem), ...given }));
      },
    });
  };
  const field = (key: keyof FieldValues, label: string, placeholder: string) => (
    <TextInput
      key={key}
      size="xs"
      label={label}
      placeholder={placeholder}
      value={values[key] ?? ""}
      onChange={(event) => {
        setValues({ ...values, [key]: event.currentTarget.value });
      }}
    />
  );
  const hasSeveralDumps = uploads.filter(({ isMetrics }) => isMetrics).length > 1;
  const uploadError = hasSeveralDumps ? "An incident can have only one metrics dump." : unreadable;
  return (
    <form
      className={styles.stack}
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
      onDragOver={(event) => {
        event.preventDefault();
      }}
      onDrop={(event) => {
        if (event.dataTransfer.files.length > 0) {
          event.preventDefault();
          add([...event.dataTransfer.files]);
        }
      }}
    >
      <Textarea
        label="Timeline"
        description="Paste a postmortem or a table, or drop files here: Markdown, CSV, Slack, PagerDuty, Grafana annotations or Prometheus results."
        classNames={{ input: styles.code }}
        placeholder={EXAMPLE}
        rows={12}
        spellCheck={false}
        value={text}
        onChange={(event) => {
          setText(event.currentTarget.value);
        }}
      />
      <div className={styles.row}>
        <OpenFile
          multiple
          size="xs"
          label="Timeline files"
          onFile={(...files) => {
            add(files, false);
          }}
        >
          Add timeline files
        </OpenFile>
        <OpenFile
          size="xs"
          label="Metrics dump"
          title="OpenMetrics text or a range query response, optionally gzipped"
          onFile={(file) => {
            add([file], true);
          }}
        >
          Add a metrics dump
        </OpenFile>
      </div>
      {uploads.length > 0 && <Uploads uploads={uploads} onChange={setUploads} />}
      <Failure
        problem={uploadError === "" ? create.error : { message: uploadError, problems: [] }}
      />
      <div className={styles.row}>
        {field("name", "Name", "optional")}
        {EXTRA_FIELDS.filter(({ key }) => key in values).map(({ key, label, example }) =>
          field(key, label, example),
        )}
        <Button
          size="xs"
          type="submit"
          disabled={(text.trim() === "" && uploads.length === 0) || hasSeveralDumps}
          loading={create.isPending}
        >
          Import
        </Button>
      </div>
    </form>
  );
}

function requiredFields({ message, problems }: Problem): FieldValues {
  const fields = EXTRA_FIELDS.filter(({ trigger }) =>
    [message, ...problems].some((line) => trigger.test(line)),
  );
  return Object.fromEntries(fields.map(({ key }) => [key, ""]));
}

function Uploads(props: { uploads: readonly Upload[]; onChange: (all: Upload[]) => void }) {
  const { uploads, onChange } = props;
  return (
    <ul className={styles.list} aria-label="Files">
      {uploads.map((upload, i) => (
        <li key={i}>
          <code>{upload.name}</code>
          <NativeSelect
            size="xs"
            aria-label={`Type of ${upload.name}`}
            data={["timeline", "metrics"]}
            value={upload.isMetrics ? "metrics" : "timeline"}
            onChange={(event) => {
              const isMetrics = event.currentTarget.value === "metrics";
              onChange(uploads.map((each) => (each === upload ? { ...each, isMetrics } : each)));
            }}
          />
          <Button
            size="compact-xs"
            variant="subtle"
            aria-label={`Remove ${upload.name}`}
            onClick={() => {
              onChange(uploads.filter((each) => each !== upload));
            }}
          >
            Remove
          </Button>
        </li>
      ))}
    </ul>
  );
}

function useUploads() {
  const [uploads, setUploads] = useState<Upload[]>([]);
  const [unreadable, setUnreadable] = useState("");
  const add = (files: readonly File[], isMetrics?: boolean) => {
    setUnreadable("");
    Promise.all(files.map((file) => read(file, isMetrics ?? METRICS.test(file.name)))).then(
      (added) => {
        setUploads((before) => [...before, ...added]);
      },
      (error: unknown) => {
        setUnreadable(error instanceof Error ? error.message : "A file cannot be read.");
      },
    );
  };
  return { uploads, setUploads, add, unreadable };
}

/** The server detects the encoding, so it gets the bytes. */
function read(file: File, isMetrics: boolean): Promise<Upload> {
  const { name } = file;
  return new Promise((resolve, reject) => {
    if (file.size > MAX_BYTES) {
      throw new Error(`${name} is too large; export a shorter time range.`);
    }
    const reader = new FileReader();
    reader.onload = () => {
      resolve({ name, isMetrics, base64: (reader.result as string).split(",")[1] ?? "" });
    };
    reader.onerror = () => {
      reject(new Error(`${name} cannot be read. For a directory, drop the files in it.`));
    };
    reader.readAsDataURL(file);
  });
}
