import { useMachine } from '@xstate/react';
import { kindOf } from '../../lessons/kind.ts';
import { useDeferredValue, useEffect, useMemo, useState } from 'react';
import { theCast } from '../../lessons/course/first-steps/the-cast.ts';
import { parseLessonOrLink } from '../../lessons/lesson-link.ts';
import { usePage, useStrings, usePanelStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { Modal } from '../components/Modal.tsx';
import { UpdateOffer } from '../components/UpdateOffer.tsx';
import { TextFileButton } from '../components/TextFileButton.tsx';
import { saveFile } from '../interactions/save-file.ts';
import { lessonCheck, type SeedError } from './lesson-check.ts';
import { startLesson } from './start-lesson.ts';
import { inMode } from '../../lessons/modes.ts';
import { copyOfLesson, newLessonId } from '../../lessons/authoring/new-lesson.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import { lessonText } from '../../lessons/format/lesson-json.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { readStored, writeStored } from './local-storage.ts';
import { openDraft } from './open-draft.ts';
import { useGivenText } from './use-given-text.ts';
import { readDraft } from './drafts.ts';
import { keepVersions } from './shared-versions.ts';
import { fileNameOf } from '../../lessons/file-name.ts';

const KEY = 'highwater.lesson-json';

/** The JSON editor, which shows parse errors while typing, verifies the lesson by playing it, and opens it. */
export function WriteLesson() {
  const { playground } = usePage();
  const { lessons: strings, teaching } = usePanelStrings();
  const [text, setText] = useState(() => readStored(KEY) ?? '');
  useGivenText(setText);
  useEffect(() => void writeStored(KEY, text), [text]);
  const read = useDeferredValue(text);
  const parsed = useMemo(() => (read.trim() === '' ? null : parseLessonOrLink(read)), [read]);
  const [check, send] = useMachine(lessonCheck);
  useEffect(() => send({ type: 'changed' }), [read, send]);
  const isPlaying = check.matches('playing');
  const play = (): void => {
    if (parsed?.ok !== true) return;
    void startLesson(playground, parsed.lesson);
  };
  const save = (lesson: Lesson): void => {
    keepVersions([lesson]);
    saveFile(fileNameOf(lesson.title.en, 'json'), new Blob([text], { type: 'application/json' }));
  };
  const edit = (lesson: Lesson): void => {
    const draft = readDraft(lesson.id);
    if (draft === null || confirm(teaching.reallyReplace(draft.title.en)))
      void openDraft(playground, copyOfLesson(lessonOf(lesson.id) === undefined ? lesson.id : newLessonId(), lesson));
  };
  return (
    <Modal
      help="reference/lesson-format"
      title={strings.write}
      submit={strings.play}
      disabled={parsed?.ok !== true}
      onSubmit={play}
    >
      <p className="note">
        <span>
          {strings.writeHint}{' '}
          <a href="lesson.schema.json" download>
            {strings.schema}
          </a>
        </span>
      </p>
      <textarea
        className="shared-text mono"
        aria-label={strings.writeText}
        rows={14}
        wrap="off"
        spellCheck={false}
        value={text}
        onChange={(event) => setText(event.currentTarget.value)}
      />
      <div className="lesson-map-foot">
        <TextFileButton onText={(loaded) => setText(loaded)} />
        <button
          type="button"
          className="btn"
          onClick={() => setText(lessonText(copyOfLesson(newLessonId(), inMode(theCast, 'kraft'))))}
        >
          {strings.template}
        </button>
        <button
          type="button"
          className="btn"
          disabled={parsed?.ok !== true || isPlaying}
          onClick={() => (parsed?.ok === true ? send({ type: 'begin', lesson: parsed.lesson }) : undefined)}
        >
          <Icon name="play" size={13} />
          {strings.check}
        </button>
        <button
          type="button"
          className="btn"
          disabled={parsed?.ok !== true}
          onClick={() => (parsed?.ok === true ? save(parsed.lesson) : undefined)}
        >
          <Icon name="save" size={14} />
          {strings.save}
        </button>
        <button
          type="button"
          className="btn"
          disabled={parsed?.ok !== true || kindOf(parsed.lesson).name !== 'guided'}
          onClick={() => (parsed?.ok === true ? edit(parsed.lesson) : undefined)}
        >
          <Icon name="pencil" size={14} />
          {teaching.openInScript}
        </button>
      </div>
      {parsed?.ok === false ? <UpdateOffer text={text} /> : null}
      {parsed === null ? null : !parsed.ok ? (
        <LessonErrors problems={parsed.problems.map((error) => ({ ...error, seed: null }))} />
      ) : isPlaying ? (
        <p role="status">{strings.checking(check.context.seed ?? parsed.lesson.run.seed)}</p>
      ) : check.context.problems.length > 0 ? (
        <LessonErrors problems={check.context.problems} />
      ) : (
        <p role="status">
          {check.context.solvedS === null ? strings.wellFormed : strings.isTrue(check.context.solvedS.toFixed(1))}
        </p>
      )}
    </Modal>
  );
}

function LessonErrors({ problems }: { readonly problems: readonly SeedError[] }) {
  const strings = useStrings().lessons;
  return (
    <div className="refusal" role="alert">
      <Icon name="warning" size={16} />
      <div>
        <b>{strings.problems(problems.length)}</b>
        <ul className="lesson-problems">
          {problems.map(({ place, reason, seed }) => (
            <li key={`${seed} ${place} ${reason}`}>
              <code>{seed === null ? place : `${place} (${strings.seed(seed)})`}</code> {reason}
            </li>
          ))}
        </ul>
      </div>
    </div>
  );
}
