import { useMemo } from 'react';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { withSecondRecording } from '../../lessons/recorded/anchor.ts';
import { alignTimelines } from '../../lessons/recorded/aligned-timelines.ts';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import { useLocalize } from './use-lesson.ts';

/** Shows a real cluster's timeline aligned with this run's, in a collapsed section. */
export function RecordedComparison({ lesson }: { readonly lesson: Lesson }) {
  const inLanguage = useLocalize();
  const second = useMemo(() => withSecondRecording(lesson), [lesson]);
  if (lesson.run.cluster.mode !== 'zookeeper') return null;
  return (
    <>
      {lesson.recorded === undefined ? null : <Timeline lesson={lesson} />}
      {second?.alsoRecorded === undefined ? null : (
        <Timeline lesson={second} title={inLanguage(second.alsoRecorded.title)} />
      )}
    </>
  );
}

function Timeline({ lesson, title }: { readonly lesson: Lesson; readonly title?: string }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const strings = useStrings().lessons;
  const language = usePlayground((state) => state.preferences.language);
  const events = usePlayground((state) => state.view.events);
  const rows = useMemo(() => alignTimelines(servers, lesson, events, language), [servers, lesson, events, language]);
  return (
    <details className="lesson-more recorded">
      <summary>{title ?? strings.recorded}</summary>
      <p className="note">{strings.recordedHint}</p>
      {rows.every(({ isReal }) => isReal) ? <p className="note">{strings.recordedAlone}</p> : null}
      <ol>
        {rows.map((row, i) => (
          <li key={i} className={`${row.isReal ? 'real' : 'ours'}${row.isAction ? ' deed' : ''}`}>
            <span className="mono">{`${row.seconds < 0 ? '−' : '+'}${Math.abs(row.seconds).toFixed(1)} s`}</span>
            <small>{row.isReal ? strings.real : strings.here}</small>
            <span>{row.text}</span>
          </li>
        ))}
      </ol>
    </details>
  );
}
