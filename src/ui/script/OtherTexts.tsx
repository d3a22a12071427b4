import { setUiState } from '../../app/store/playground-store.ts';
import { DEFAULT_INSTRUCTIONS } from '../../lessons/authoring/edit-task.ts';
import { updateAt, pathOf } from '../../lessons/authoring/paths.ts';
import { NO_TEXT, hasTask, hasPrediction } from '../../lessons/format/lesson-json.ts';
import { textsOf } from '../../lessons/texts.ts';
import { IconButton } from '../components/IconButton.tsx';
import { usePage, usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { describeAction } from '../lessons/describe-action.ts';
import { useLocalize } from '../lessons/use-lesson.ts';
import { TextInput } from './Inputs.tsx';
import { useEditor } from './use-editor.ts';
import { draftText } from '../../lessons/authoring/draft-text.ts';

/** Edits the texts around the task, with their conditions as they are written. A text that is left blank is not shown. */
export function OtherTexts() {
  const { store } = usePage().playground;
  const strings = usePanelStrings();
  const { script } = strings;
  const inLanguage = useLocalize();
  const servers = usePlayground(({ view }) => view.run.servers);
  const { editor, draft } = useEditor();
  const { task, run } = draft;
  const withBlanks = hasTask(draft)
    ? { ...draft, task: { ...task, hints: [...task.hints, NO_TEXT, NO_TEXT].slice(0, 2) } }
    : draft;
  const texts = textsOf(withBlanks).filter(({ place }) =>
    place.startsWith('prediction')
      ? hasPrediction(draft)
      : place.startsWith('task')
        ? hasTask(draft) && !place.includes('goals')
        : place !== 'title',
  );
  return (
    <details className="script-section">
      <summary>{script.texts}</summary>
      {texts.map(({ place, words, refersTo, holds }) => {
        const label = labelOf(place, script.places);
        const condition = holds ?? ('holds' in words ? String(words.holds) : null);
        return (
          <div key={place} className="script-value">
            <span>{label}</span>
            <TextInput
              label={label}
              placeholder={place === 'task' ? inLanguage(DEFAULT_INSTRUCTIONS) : ''}
              text={words}
              isTemplate={refersTo !== 'never'}
              onChange={(text) =>
                editor.edit(
                  updateAt(withBlanks, pathOf(place), (before) => ({ ...(before as object), ...text })),
                  place,
                )
              }
            />
            {condition === null ? null : <code title={script.keptAsText}>{condition}</code>}
          </div>
        );
      })}
      {run.commands.length === 0 ? null : <h3>{script.setUp}</h3>}
      {run.commands.map(({ command }, i) => (
        <div key={i} className="script-row">
          <span className="spacer">{describeAction(servers, strings, [command])}</span>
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

/** Names a place such as `task.hints[0]` as "Hint 1". */
function labelOf(place: string, names: Readonly<Record<string, string>>): string {
  const path = pathOf(place.replace('.question', ''));
  const number = path.map(Number).find((one) => !Number.isNaN(one));
  return `${names[path.findLast((key) => key in names) ?? '']} ${number === undefined ? '' : number + 1}`.trim();
}
