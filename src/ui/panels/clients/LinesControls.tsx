import { useState, type DragEvent, type FormEvent } from 'react';
import type { Workload } from '../../../engine/client/producer/producer-state.ts';
import type { InputFile } from '../../../app/files/dropped-file.ts';
import { LINE_LIMITS, readLines, readTextFile, type LinesError } from '../../../app/files/read-lines.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { FileButton } from '../../components/FileButton.tsx';
import { usePanelStrings } from '../../context/playground-context.tsx';

interface LinesControlsProps {
  readonly workload: Workload;
  readonly onChange: (change: Partial<Workload>) => void;
}

/** Lets the producer send lines of pasted text or a file instead of generated records. */
export function LinesControls({ workload, onChange }: LinesControlsProps) {
  const { clients } = usePanelStrings();
  const [text, setText] = useState('');
  const [refusedFile, setRefusedFile] = useState<LinesError | null>(null);
  const read = readLines(text);
  const rejection = refusedFile ?? (read.ok ? null : read.reason);
  const lineCount = read.ok ? read.lines.length : 0;
  const givenCount = workload.lines?.length ?? 0;
  const write = (next: string): void => {
    setText(next);
    setRefusedFile(null);
  };
  const open = (file: InputFile): void => {
    void readTextFile(file).then((given) => (given.ok ? write(given.text) : setRefusedFile(given.reason)));
  };
  const onDrop = (event: DragEvent): void => {
    const [file] = event.dataTransfer.files;
    if (file === undefined) return;
    event.preventDefault();
    // Otherwise the page would open the dropped file as a Kafka file.
    event.stopPropagation();
    open(file);
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    // A producer with a rate of zero would never send the lines.
    if (read.ok) onChange({ lines: read.lines, ...(workload.recordsPerSecond > 0 ? {} : { recordsPerSecond: 1 }) });
  };
  return (
    <form className="own-lines" data-control={clients.lines} onSubmit={submit}>
      <label className="field">
        <span>{clients.lines}</span>
        <textarea
          rows={3}
          wrap="off"
          spellCheck={false}
          placeholder={clients.linesHint}
          value={text}
          onChange={(event) => write(event.currentTarget.value)}
          onDrop={onDrop}
        />
      </label>
      {rejection === null ? (
        <p className="note">{lineCount === 0 ? clients.linesNote : clients.linesRead(lineCount)}</p>
      ) : (
        <div className="refusal" role="alert">
          <p>{clients.lineRefusals[rejection](byteSize(LINE_LIMITS.bytes), LINE_LIMITS.count)}</p>
        </div>
      )}
      <div className="own-lines-buttons">
        <FileButton text={clients.openLines} accept="text/*,.txt,.csv,.log,.json,.jsonl" onFile={open} />
        <button type="submit" className="btn pri" disabled={lineCount === 0 || rejection !== null}>
          {clients.sendLines}
        </button>
      </div>
      {givenCount === 0 ? null : (
        <>
          <p className="note">{clients.linesSent(givenCount)}</p>
          <button type="button" className="btn" onClick={() => onChange({ lines: [] })}>
            {clients.dropLines}
          </button>
        </>
      )}
    </form>
  );
}
