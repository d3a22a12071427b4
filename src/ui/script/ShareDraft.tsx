import { fileNameOf } from '../../lessons/file-name.ts';
import { scenarioText } from '../../scenario/links/exported-scenario.ts';
import { Modal } from '../components/Modal.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { saveFile } from '../interactions/save-file.ts';
import { useLocalize } from '../lessons/use-lesson.ts';
import { CheckedShare } from './CheckedShare.tsx';
import { useEditor } from './use-editor.ts';

/** Shares the open draft, or saves it as a scenario. */
export function ShareDraft() {
  const { script, teaching } = usePanelStrings();
  const inLanguage = useLocalize();
  const { draft, run } = useEditor();
  const saveScenario = (): void => {
    const captions = run.scenario.captions?.filter(({ text }) => text.en !== '') ?? [];
    const scenario = {
      ...run.scenario,
      title: draft.title,
      captions,
      untilMs: Math.ceil(run.openedUs / 1000) + 30_000,
    };
    saveFile(fileNameOf(inLanguage(draft.title), 'scenario.json'), new Blob([scenarioText(scenario)]));
  };
  return (
    <Modal help="teach/lessons" title={teaching.shareLesson}>
      <CheckedShare draft={draft}>
        <button type="button" className="btn ghost" onClick={saveScenario}>
          {script.asScenario}
        </button>
      </CheckedShare>
    </Modal>
  );
}
