import { createStore } from 'zustand/vanilla';
import { kindOf } from '../../lessons/kind.ts';
import { failureOf, newLessonWorker } from '../../app/lessons/resolve-in-worker.ts';
import type { Playground } from '../../app/playground.ts';
import { requestReview, scenarioOnStage } from '../../app/script/editor-state.ts';
import { ScriptEditor } from '../../app/script/script-editor.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { draftText } from '../../lessons/authoring/draft-text.ts';
import { showNotice } from '../components/notices.ts';
import { saveDraft, watchDraft, readDraft } from './drafts.ts';
import type { Variant } from '../../scenario/built-in/built-in.ts';
import { lessonText } from '../../lessons/format/lesson-json.ts';
import { keepFirstVersion } from './shared-versions.ts';
import { parseDraft } from '../../lessons/authoring/parse-draft.ts';

export const DRAFT_HEAD = '#/1/draft/';

/** The editor that was opened last. */
export const editors = createStore<{ readonly editor: ScriptEditor | null }>(() => ({ editor: null }));

let isOpening = false;

/** Opens a lesson in the Script panel. `source` is the scenario that it was copied from, with its cues. */
export async function openDraft(playground: Playground, lesson: Lesson, source?: Variant): Promise<void> {
  // A code exercise or a case has no script, so it is edited as JSON.
  if (kindOf(lesson).name !== 'guided')
    return setUiState(playground.store, { dialog: 'writeLesson', given: lessonText(lesson) });
  if (isOpening) return;
  keepFirstVersion(readDraft(lesson.id) ?? lesson);
  const worker = newLessonWorker();
  isOpening = true;
  document.body.setAttribute('aria-busy', 'true');
  try {
    const draft = source === undefined ? lesson : await worker.call('attachCues', { lesson, source });
    const parsed = parseDraft(JSON.stringify(draft));
    if (!parsed.ok) throw new Error(parsed.detail);
    const review = await requestReview(worker, draft);
    const { run } = await worker.call('playDraft', draft);
    const link = DRAFT_HEAD + draft.id;
    const scenario = scenarioOnStage({ run, recording: null });
    playground.openRun({ ...run, scenario, isDraft: true }, location.hash === link ? undefined : link);
    editors.setState({
      editor: new ScriptEditor(playground, {
        draft,
        run,
        review,
        worker,
        reject: (text) => showNotice({ kind: 'refused', text }),
        save: saveDraft,
        watch: watchDraft,
      }),
    });
  } catch (error) {
    worker.terminate();
    showNotice({ kind: 'refused', text: failureOf(error).reason });
    // A draft whose cluster does not start can still be repaired as JSON.
    setUiState(playground.store, { dialog: 'writeLesson', given: draftText(lesson) });
  } finally {
    isOpening = false;
    document.body.removeAttribute('aria-busy');
  }
}
