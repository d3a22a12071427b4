import type { ReactNode } from 'react';
import { inOneLanguage } from '../../engine/kernel/language.ts';
import { editedTemplate, readableText, withConfirmedText, withText } from '../../lessons/authoring/edit-texts.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { textsOf } from '../../lessons/texts.ts';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { labelOf } from './explain-findings.ts';
import { TextInput } from './Inputs.tsx';
import { useEditor } from './use-editor.ts';

interface LessonTextInputProps {
  /** A path such as `task.hints[0]`. */
  readonly place: string;
  /** The draft with a blank text at the place, if it may have none there. */
  readonly within?: Lesson;
  readonly placeholder?: string;
  /** Takes the place of the visible label. */
  readonly children?: ReactNode;
}

/** Edits a text as the learner reads it, with the values of the solution's run, and says if it no longer fits that run. */
export function LessonTextInput({ place, within, placeholder = '', children }: LessonTextInputProps) {
  const { script } = usePanelStrings();
  const language = usePlayground(({ preferences }) => preferences.language);
  const { editor, draft, review } = useEditor();
  const lesson = within ?? draft;
  const text = textsOf(lesson).find((one) => one.place === place);
  if (text === undefined) return null;
  const label = labelOf(place, script);
  const shown = readableText(text, language, review.values);
  const kinds = review.findings.flatMap((one) => (one.place === place && shown.trim() !== '' ? one.kind : []));
  return (
    <div className="script-value">
      {children ?? <span>{label}</span>}
      <TextInput
        label={label}
        placeholder={placeholder}
        text={inOneLanguage(shown)}
        onChange={(typed) =>
          editor.edit(withText(lesson, place, editedTemplate(text, language, review.values, typed[language])), place)
        }
      />
      {kinds.includes('noValue') ? <small className="script-problem">{script.findings.noValue}</small> : null}
      {kinds.includes('falseText') ? (
        <div className="script-row">
          <small className="script-problem spacer">{script.mayBeFalse}</small>
          <button type="button" className="btn" onClick={() => editor.edit(withConfirmedText(draft, place))}>
            {script.confirmText}
          </button>
        </div>
      ) : null}
    </div>
  );
}
