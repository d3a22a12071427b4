import type { Language } from '../../engine/kernel/language.ts';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from './Icon.tsx';

/** The pages of the manual that the page links to. A test checks that each exists. */
export const HELP_PAGES = [
  'index',
  'learn/replication',
  'learn/why-kafka-is-fast',
  'learn/course',
  'learn/stage',
  'learn/faults',
  'learn/runs',
  'learn/on-call',
  'teach/lessons',
  'teach/results',
  'check/import',
  'check/drill',
  'check/search',
  'reference/lesson-format',
  'reference/quotas',
] as const;

export type HelpPage = (typeof HELP_PAGES)[number];

/** Returns the relative URL of a page of the manual. Only the learner's and the teacher's guides are translated. */
export function helpUrl(page: HelpPage, language: Language): string {
  const isTranslated = language !== 'en' && /^(index|learn|teach)/.test(page);
  return `help/${isTranslated ? `${language}/` : ''}${page}.html`;
}

/** Opens the manual in a new tab, so that the run and any typed text stay. */
export function openHelp(language: Language): void {
  window.open(helpUrl('index', language), '_blank', 'noopener');
}

export function HelpLink({ page }: { readonly page: HelpPage }) {
  const { help } = useStrings().header;
  const language = usePlayground((state) => state.preferences.language);
  return (
    <a
      className="btn ghost help-link"
      href={helpUrl(page, language)}
      target="_blank"
      rel="noreferrer"
      aria-label={help}
      title={help}
    >
      <Icon name="help" size={15} />
      <span className="btn-word">{help}</span>
    </a>
  );
}
