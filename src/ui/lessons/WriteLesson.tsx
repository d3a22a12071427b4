import { useMachine } from '@xstate/react';
import { useDeferredValue, useEffect, useMemo, useState } from 'react';
import { ALL_LESSONS } from '../../lessons/course/course.ts';
import { parseLessonText } from '../../lessons/parse-lesson.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { usePage, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { Modal } from '../components/Modal.tsx';
import { TextFileButton } from '../components/TextFileButton.tsx';
import { saveFile } from '../interactions/save-file.ts';
import { lessonCheck, type SeedError } from './lesson-check.ts';
import { useGuide, useLocalize } from './use-lesson.ts';

/** The lesson editor, which shows parse errors while typing, verifies the lesson by playing it, and opens it. */
export function WriteLesson() {
  const { playground } = usePage();
  const words = useStrings().lessons;
  const guide = useGuide();
  const [text, setText] = useState(() => playground.store.getState().look.given);
  const read = useDeferredValue(text);
  const parsed = useMemo(() => (read.trim() === '' ? null : parseLessonText(read)), [read]);
  const [check, send] = useMachine(lessonCheck);
  useEffect(() => send({ type: 'changed' }), [read, send]);
  const isPlaying = check.matches('playing');
  const play = (): void => {
    if (parsed?.ok !== true) return;
    setUiState(playground.store, { dialog: null });
    guide.open(parsed.lesson);
  };
  return (
    <Modal title={words.write} submit={words.play} disabled={parsed?.ok !== true} onSubmit={play}>
      <p className="note">
        <span>
          {words.writeHint}{' '}
          <a href="lesson.schema.json" download>
            {words.schema}
          </a>
        </span>
      </p>
      <textarea
        className="shared-text mono"
        aria-label={words.writeText}
        rows={14}
        wrap="off"
        spellCheck={false}
        value={text}
        onChange={(event) => setText(event.currentTarget.value)}
      />
      <div className="lesson-map-foot">
        <TextFileButton onText={setText} />
        <button type="button" className="btn" onClick={() => setText(JSON.stringify(ALL_LESSONS[0], null, 2))}>
          {words.template}
        </button>
        <button
          type="button"
          className="btn"
          disabled={parsed?.ok !== true || isPlaying}
          onClick={() => send({ type: 'begin', text: read })}
        >
          <Icon name="play" size={13} />
          {words.check}
        </button>
        <button
          type="button"
          className="btn"
          disabled={parsed?.ok !== true}
          onClick={() => saveFile('lesson.json', new Blob([text], { type: 'application/json' }))}
        >
          <Icon name="save" size={14} />
          {words.save}
        </button>
      </div>
      {parsed === null ? null : !parsed.ok ? (
        <LessonErrors problems={parsed.problems.map((problem) => ({ ...problem, seed: null }))} />
      ) : isPlaying ? (
        <p role="status">{words.checking(check.context.seed ?? parsed.lesson.run.seed)}</p>
      ) : check.context.problems.length > 0 ? (
        <LessonErrors problems={check.context.problems} />
      ) : (
        <p role="status">
          {check.context.solvedS === null ? words.wellFormed : words.isTrue(check.context.solvedS.toFixed(1))}
        </p>
      )}
    </Modal>
  );
}

function LessonErrors({ problems }: { readonly problems: readonly SeedError[] }) {
  const words = useStrings().lessons;
  const inLanguage = useLocalize();
  return (
    <div className="refusal" role="alert">
      <Icon name="warning" size={16} />
      <div>
        <b>{words.problems(problems.length)}</b>
        <ul className="lesson-problems">
          {problems.map(({ place, reason, seed }) => (
            <li key={`${seed} ${place} ${reason}`}>
              <code>{seed === null ? place : `${place} (${inLanguage({ en: 'seed', ko: '시드' })} ${seed})`}</code>{' '}
              {reason}
            </li>
          ))}
        </ul>
      </div>
    </div>
  );
}
