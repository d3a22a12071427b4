import { useId } from 'react';
import type { Comparison } from '../../../../app/codecs/compare-codecs.ts';
import { MAX_TEXT_LENGTH } from '../../../../app/codecs/sample-values.ts';
import { usePanelStrings } from '../../../context/playground-context.tsx';

/** Shows the value of a sample's first record, as text or in hexadecimal. */
export function SampleRecord({ value, isText }: { readonly value: Uint8Array | undefined; readonly isText: boolean }) {
  const strings = usePanelStrings().codecComparison;
  if (value === undefined) return null;
  return (
    <p className="codec-sample">
      <span>{strings.firstRecord}</span>
      <code>
        {isText
          ? new TextDecoder().decode(value)
          : Array.from(value, (byte) => byte.toString(16).padStart(2, '0')).join(' ')}
      </code>
    </p>
  );
}

interface OwnTextProps {
  readonly text: string;
  readonly onChange: (text: string) => void;
  readonly lineCount: number;
  readonly comparison: Comparison | null;
}

/** Takes the user's text, and says how much of it the batch holds. */
export function OwnText({ text, onChange, lineCount, comparison }: OwnTextProps) {
  const { own } = usePanelStrings().codecComparison;
  const noteId = useId();
  const usedCount = comparison?.batch.recordCount ?? lineCount;
  const fill = usedCount < lineCount ? own.overflows(usedCount) : comparison?.isFull === false ? own.hasRoom : '';
  const notes = [own.rule, lineCount === 0 ? own.empty : fill];
  if (text.length >= MAX_TEXT_LENGTH) notes.push(own.truncated(MAX_TEXT_LENGTH));
  return (
    <div className="codec-own">
      <textarea
        aria-label={own.label}
        aria-describedby={noteId}
        placeholder={own.placeholder}
        rows={2}
        wrap="off"
        spellCheck={false}
        value={text}
        onChange={(event) => onChange(event.currentTarget.value)}
      />
      <p id={noteId}>{notes.join(' ')}</p>
    </div>
  );
}
