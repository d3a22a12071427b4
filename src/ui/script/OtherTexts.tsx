import { setUiState } from '../../app/store/playground-store.ts';
import { mixesLanguages, onlyIn } from '../../lessons/authoring/languages.ts';
import { textsOf } from '../../lessons/texts.ts';
import { IconButton } from '../components/IconButton.tsx';
import { usePage, usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { narrateAction } from '../lessons/describe-action.ts';
import { LessonTextInput } from './LessonTextInput.tsx';
import { useEditor } from './use-editor.ts';
import { draftText } from '../../lessons/authoring/draft-text.ts';

const PARTS = { introduction: /^situation/, ending: /^(explanation|remember|production|simplified)/ };

/** Edits the texts before or after the task. The learner does not see one that is left blank. */
export function TextSection({ part }: { readonly part: keyof typeof PARTS }) {
  const { script } = usePanelStrings();
  const texts = textsOf(useEditor().draft).filter(({ place }) => PARTS[part].test(place));
  return texts.length === 0 ? null : (
    <section className="script-section" aria-label={script[part]}>
      <h3>{script[part]}</h3>
      {texts.map(({ place }) => (
        <LessonTextInput key={place} place={place} />
      ))}
    </section>
  );
}

/** Offers to drop the translations of a draft in which only some texts have one. */
export function LanguageNotice() {
  const { script } = usePanelStrings();
  const language = usePlayground(({ preferences }) => preferences.language);
  const { editor, draft } = useEditor();
  return mixesLanguages(draft) ? (
    <section className="script-section">
      <small>{script.mixedLanguages}</small>
      <button type="button" className="btn" onClick={() => editor.edit(onlyIn(language, draft))}>
        {script.dropTranslations}
      </button>
    </section>
  ) : null;
}

/** Edits what the learner does not see in the lesson itself. */
export function OtherTexts() {
  const { store } = usePage().playground;
  const strings = usePanelStrings();
  const { script } = strings;
  const servers = usePlayground(({ view }) => view.run.servers);
  const { editor, draft } = useEditor();
  const { run } = draft;
  return (
    <details className="script-section">
      <summary>{script.texts}</summary>
      <LessonTextInput place="question" />
      {run.commands.length === 0 ? null : <h3>{script.setUp}</h3>}
      {run.commands.map(({ command }, i) => (
        <div key={i} className="script-row">
          <span className="spacer">{narrateAction(servers, strings, [command])}</span>
          <IconButton
            icon="trash"
            size="small"
            className="ghost"
            label={script.remove}
            onPress={() => editor.edit({ ...draft, run: { ...run, commands: run.commands.toSpliced(i, 1) } })}
          />
        </div>
      ))}
      <button
        type="button"
        className="btn"
        onClick={() =>
          setUiState(store, {
            dialog: 'writeLesson',
            given: draftText(draft),
          })
        }
      >
        {script.asJson}
      </button>
    </details>
  );
}
