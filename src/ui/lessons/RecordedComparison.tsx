import { useMemo } from 'react';
import type { OpenLesson } from '../../lessons/open-lesson.ts';
import { eventsShown, withSecondRecording } from '../../lessons/recorded/anchor.ts';
import { alignTimelines } from '../../lessons/recorded/aligned-timelines.ts';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import { useLocalize } from './use-lesson.ts';

/** Shows a real cluster's timeline aligned with this run's, in a collapsed section. */
export function RecordedComparison({ lesson, openedUs }: Pick<OpenLesson, 'lesson' | 'openedUs'>) {
  const inLanguage = useLocalize();
  const second = useMemo(() => withSecondRecording(lesson), [lesson]);
  if (lesson.run.cluster.mode !== 'zookeeper') return null;
  return (
    <>
      {lesson.recorded === undefined ? null : <Timeline openedUs={openedUs} lesson={lesson} />}
      {second?.alsoRecorded === undefined ? null : (
        <Timeline openedUs={openedUs} lesson={second} title={inLanguage(second.alsoRecorded.title)} />
      )}
    </>
  );
}

function Timeline({ lesson, openedUs, title }: Pick<OpenLesson, 'lesson' | 'openedUs'> & { readonly title?: string }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const strings = useStrings().lessons;
  const language = usePlayground((state) => state.preferences.language);
  const events = usePlayground((state) => state.view.events);
  const rows = useMemo(
    () => alignTimelines(servers, lesson, eventsShown(lesson, events, openedUs), language),
    [servers, lesson, events, openedUs, language],
  );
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
