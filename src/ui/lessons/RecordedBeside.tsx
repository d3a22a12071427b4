import { useMemo } from 'react';
import type { Lesson } from '../../playground/lessons/lesson.ts';
import { onOneClock } from '../../playground/lessons/recorded/one-clock.ts';
import { usePlayground, useWords } from '../app/playground-context.tsx';

/** What a real cluster did beside what this one did, on one clock. */
export function RecordedBeside({ lesson }: { readonly lesson: Lesson }) {
  const words = useWords().lessons;
  const language = usePlayground((state) => state.preferences.language);
  const events = usePlayground((state) => state.view.events);
  const rows = useMemo(() => onOneClock(lesson, events, language), [lesson, events, language]);
  return (
    <details className="lesson-more recorded" open>
      <summary>{words.recorded}</summary>
      <p className="note">{words.recordedHint}</p>
      {rows.every(({ isReal }) => isReal) ? <p className="note">{words.recordedAlone}</p> : null}
      <ol>
        {rows.map((row, i) => (
          <li key={i} className={`${row.isReal ? 'real' : 'ours'}${row.isDeed ? ' deed' : ''}`}>
            <span className="mono">{`${row.seconds < 0 ? '−' : '+'}${Math.abs(row.seconds).toFixed(1)} s`}</span>
            <small>{row.isReal ? words.real : words.here}</small>
            <span>{row.text}</span>
          </li>
        ))}
      </ol>
    </details>
  );
}
