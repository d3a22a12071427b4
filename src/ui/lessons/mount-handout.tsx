import { createRoot } from 'react-dom/client';
import { loadStrings } from '../i18n/dictionary.ts';
import { Handout } from './Handout.tsx';
import type { Language } from '../../engine/kernel/language.ts';

/** Renders the printable course without running a cluster. */
export async function mountHandout(container: HTMLElement, language: Language): Promise<void> {
  const { lessons } = await loadStrings(language);
  document.documentElement.lang = language;
  document.documentElement.dataset['theme'] = 'light';
  document.title = lessons.paper.title;
  createRoot(container).render(<Handout language={language} strings={lessons} />);
}
