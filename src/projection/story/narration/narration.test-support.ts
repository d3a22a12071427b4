import type { Language } from '../../../engine/kernel/language.ts';
import { en } from '../../../ui/i18n/en.ts';
import { ko } from '../../../ui/i18n/ko.ts';
import type { View } from '../../view.ts';
import type { NarrationInput, Report } from './report.ts';
import { selectReport } from './select-report.ts';

/** Returns the report on a view's first partition, by default in Replicas and without a story. */
export function reportOn(view: View, input: Partial<NarrationInput> = {}, language: Language = 'en'): Report {
  const { narrator, modes } = { en, ko }[language];
  return selectReport({
    view,
    story: null,
    stage: 'replicas',
    partition: view.partitions.find(({ topic }) => !topic.startsWith('__')) ?? null,
    openedUs: 0,
    userKillsUs: [],
    lesson: null,
    language,
    strings: { ...narrator, situation: { ...narrator.situation, ...modes[view.run.mode] } },
    ...input,
  });
}
