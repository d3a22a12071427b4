import { useState } from 'react';
import { setUiState } from '../../app/store/playground-store.ts';
import { encodeLessonLink, isBuiltIn } from '../../lessons/lesson-link.ts';
import type { OpenLesson } from '../../lessons/open-lesson.ts';
import { Icon } from '../components/Icon.tsx';
import { LocalLinkWarning } from '../components/LocalLinkWarning.tsx';
import { showNotice } from '../components/notices.ts';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { copyText } from '../interactions/copy-text.ts';
import { pageAddress } from '../interactions/page-address.ts';
import { HandInButton } from './HandIn.tsx';
import { SeedChoice } from './SeedChoice.tsx';
import { useIsInClass } from './use-is-in-class.ts';

/** Copies the link of a built-in lesson with a seed. A teacher's own has one seed, and goes through Share and its check. */
export function ForClass({ open: { lesson, seed } }: { readonly open: OpenLesson }) {
  const { lessons: strings, teaching } = usePanelStrings();
  const { store } = usePage().playground;
  const [classSeed, setClassSeed] = useState<number | null>(null);
  const isInClass = useIsInClass(lesson);
  const isOwn = !isBuiltIn(lesson);
  const share = async (): Promise<void> => {
    if (!isOwn && (await copyText(pageAddress() + encodeLessonLink(lesson, classSeed ?? seed))))
      showNotice({ kind: 'done', text: strings.copied });
    else setUiState(store, { dialog: 'share' });
  };
  return (
    <details className="lesson-more">
      <summary>{strings.shareWithClass}</summary>
      <div className="lesson-ways">
        {isInClass ? null : <HandInButton className="btn" />}
        {isOwn ? null : (
          <SeedChoice strings={strings} unchanged={strings.sameSeed(seed)} seed={classSeed} onChange={setClassSeed} />
        )}
        <button type="button" className="btn ghost" onClick={() => void share()}>
          <Icon name="share" size={14} />
          {isOwn ? teaching.shareLesson : strings.copyLink}
        </button>
      </div>
      {isOwn ? null : <LocalLinkWarning />}
    </details>
  );
}
