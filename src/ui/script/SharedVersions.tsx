import { useState } from 'react';
import { fileNameOf } from '../../lessons/file-name.ts';
import { lessonText } from '../../lessons/format/lesson-json.ts';
import { Icon } from '../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { saveFile } from '../interactions/save-file.ts';
import { sharedVersions, type SharedVersion } from '../lessons/shared-versions.ts';

/** Lists the kept versions of a lesson, and saves any of them as a file. */
export function SharedVersions({ id }: { readonly id: string }) {
  const { teaching } = usePanelStrings();
  const language = usePlayground(({ preferences }) => preferences.language);
  const [versions, setVersions] = useState<readonly SharedVersion[]>([]);
  return (
    <details className="lesson-more" onToggle={() => setVersions(sharedVersions(id))}>
      <summary>{teaching.versions}</summary>
      <p className="note">{teaching.versionsHint}</p>
      {versions.map(({ lesson, sharedMs }, i) => (
        <button
          key={i}
          type="button"
          className="btn ghost"
          onClick={() =>
            saveFile(fileNameOf(lesson.title[language], `${versions.length - i}.json`), new Blob([lessonText(lesson)]))
          }
        >
          <Icon name="save" size={14} />
          {sharedMs === null ? teaching.firstVersion : new Date(sharedMs).toLocaleString(language)}
        </button>
      ))}
    </details>
  );
}
