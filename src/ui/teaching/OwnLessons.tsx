import { useState } from 'react';
import { runOfScenario } from '../../app/files/parse-import.ts';
import { failureOf } from '../../app/lessons/resolve-in-worker.ts';
import { requestCurrentRun } from '../../app/sharing/current-run.ts';
import { setUiState, preferredMode } from '../../app/store/playground-store.ts';
import { lessonOfRun, copyOfLesson, newLessonId } from '../../lessons/authoring/new-lesson.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import { inMode } from '../../lessons/modes.ts';
import { builtInScenarios } from '../../scenario/built-in/built-in-scenarios.ts';
import { variantsOf } from '../../scenario/built-in/built-in.ts';
import { Icon } from '../components/Icon.tsx';
import { UpdateOffer } from '../components/UpdateOffer.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { listDrafts, readDraft, deleteDraft, listUnreadableDrafts, saveDraft } from '../lessons/drafts.ts';
import { editors, openDraft } from '../lessons/open-draft.ts';
import { useLocalize } from '../lessons/use-lesson.ts';
import { LessonSelect } from './LessonSelect.tsx';
import { inOneLanguage } from '../../engine/kernel/language.ts';
import { onlyIn } from '../../lessons/authoring/languages.ts';
import { fileNameOf } from '../../lessons/file-name.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { saveFile } from '../interactions/save-file.ts';

/** A scenario may have the name of a lesson. */
const SCENARIO = 'scenario:';

/** Starts a lesson, and lists the drafts. */
export function OwnLessons() {
  const { playground } = usePage();
  const { teaching, header } = usePanelStrings();
  const inLanguage = useLocalize();
  const [original, setOriginal] = useState('');
  const [error, setError] = useState<string | null>(null);
  const own = (lesson: Lesson): Lesson => onlyIn(playground.store.getState().preferences.language, lesson);
  const fromRun = async (): Promise<void> => {
    const run = await requestCurrentRun(playground);
    if (run.commands.some(({ command }) => command.type === 'externalSend')) return setError(teaching.hasRealClients);
    // The story has only the captions that are still true of this run.
    const captions = playground.store.getState().story?.captions ?? [];
    const lesson = lessonOfRun(newLessonId(), { ...run, scenario: { ...run.scenario, captions } });
    await openDraft(playground, { ...own(lesson), title: inOneLanguage(teaching.untitled) });
  };
  const copy = (): void => {
    const { preferences, status } = playground.store.getState();
    const mode = preferredMode(preferences);
    const lesson = lessonOf(original);
    if (lesson !== undefined) return void openDraft(playground, own(copyOfLesson(newLessonId(), inMode(lesson, mode))));
    const variants = builtInScenarios
      .filter(({ name }) => SCENARIO + name === original)
      .flatMap((one) => variantsOf(one));
    const variant = variants.find((one) => one.source.cluster.mode === mode) ?? variants[0];
    if (variant === undefined) throw new Error('expected a listed scenario');
    const { scenario } = variant;
    const stage = status?.scenarios.find(({ name }) => name === scenario.name)?.stage ?? 'replicas';
    void openDraft(
      playground,
      own(lessonOfRun(newLessonId(), { ...runOfScenario(scenario, 0), look: { stage } })),
      variant,
    );
  };
  return (
    <>
      <button
        type="button"
        className="btn pri"
        onClick={() => void fromRun().catch((cause: unknown) => setError(failureOf(cause).reason))}
      >
        <Icon name="pencil" size={14} />
        {teaching.fromRun}
      </button>
      <p className="note">{teaching.fromRunHint}</p>
      {error === null ? null : (
        <p className="refusal" role="alert">
          {error}
        </p>
      )}
      <div className="teaching-row">
        <LessonSelect label={teaching.copyFrom} own={[]} id={original} onChange={setOriginal}>
          <optgroup label={header.scenarios}>
            {builtInScenarios.map(({ name, title }) => (
              <option key={name} value={SCENARIO + name}>
                {inLanguage(title)}
              </option>
            ))}
          </optgroup>
        </LessonSelect>
        <button type="button" className="btn" disabled={original === ''} onClick={copy}>
          {teaching.copy}
        </button>
      </div>
      <DraftList />
      <button
        type="button"
        className="btn ghost"
        onClick={() => setUiState(playground.store, { dialog: 'writeLesson' })}
      >
        <Icon name="open" size={14} />
        {teaching.openJson}
      </button>
    </>
  );
}

function DraftList() {
  const { playground } = usePage();
  const { teaching, script, lessons } = usePanelStrings();
  const inLanguage = useLocalize();
  const read = () => ({ drafts: listDrafts(), unreadable: listUnreadableDrafts() });
  const [{ drafts, unreadable }, setStored] = useState(read);
  const [isSaved, setSaved] = useState(true);
  const remove = (id: string, title: string): void => {
    if (!confirm(teaching.reallyDelete(title))) return;
    const { editor } = editors.getState();
    if (editor?.state.draft.id === id && playground.store.getState().uiState.draftStartUs !== null) editor.close();
    deleteDraft(id);
    setStored(read());
  };
  const duplicate = (draft: Lesson, title: string): void => {
    const titles = new Set(drafts.map((one) => inLanguage(one.title)));
    const numbered = (number: number): string => `${title.replace(/ \(\d{1,2}\)$/, '')} (${number})`;
    let number = 2;
    while (titles.has(numbered(number))) number++;
    setSaved(saveDraft({ ...draft, id: newLessonId(), title: inOneLanguage(numbered(number)) }));
    setStored(read());
  };
  const removeButton = (id: string, title: string) => (
    <IconButton icon="trash" className="ghost" label={teaching.remove(title)} onPress={() => remove(id, title)} />
  );
  return (
    <>
      {drafts.length + unreadable.length === 0 ? null : <h3 className="teaching-heading">{teaching.drafts}</h3>}
      <ul className="teaching-list">
        {drafts.map((draft) => {
          const title = inLanguage(draft.title) || teaching.untitled;
          const latest = (): Lesson => readDraft(draft.id) ?? draft;
          return (
            <li key={draft.id}>
              <button type="button" className="btn ghost" onClick={() => void openDraft(playground, latest())}>
                {title}
              </button>
              <button
                type="button"
                className="btn"
                aria-label={`${script.duplicate}: ${title}`}
                onClick={() => duplicate(latest(), title)}
              >
                {script.duplicate}
              </button>
              {removeButton(draft.id, title)}
            </li>
          );
        })}
        {unreadable.map(({ id, source, kind, detail }) => {
          const title = /"title":\{"en":"([^"\\]{1,200})"/.exec(source)?.[1] ?? id;
          return (
            <li key={id}>
              <span>
                <b>{title}</b>
                <br />
                <small>{script.unreadable[kind](detail.slice(0, 200))}</small>
              </span>
              <IconButton
                icon="save"
                className="ghost"
                label={`${lessons.save}: ${title}`}
                onPress={() => saveFile(fileNameOf(title, 'json'), new Blob([source]))}
              />
              {removeButton(id, title)}
            </li>
          );
        })}
      </ul>
      {unreadable.length === 0 ? null : <UpdateOffer />}
      {isSaved ? null : (
        <p className="refusal" role="alert">
          {script.notSaved}
        </p>
      )}
    </>
  );
}
