import {
  inEachLanguage,
  inOneLanguage,
  LANGUAGES,
  type Language,
  type LocalizedText,
} from '../../engine/kernel/language.ts';
import { COMMON_ERRORS } from '../../lessons/course/common-errors.ts';
import { BUILT_IN_PATHS } from '../../lessons/course/paths.ts';
import { mainTexts } from '../../lessons/estimate-minutes.ts';
import { NO_TEXT } from '../../lessons/format/lesson-json.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { documentedConfigs, type DocumentedConfig } from '../../projection/configs/documented-configs.ts';
import { readableAmount } from '../../projection/configs/readable-amount.ts';
import { builtInScenarios } from '../../scenario/built-in/built-in-scenarios.ts';
import { TERM_INFO } from '../glossary/term-info.ts';
import type { PanelStrings } from '../i18n/panel-strings-en.ts';
import { TERM_IDS } from '../i18n/terms.ts';
import { entryName } from './entry-text.ts';
import type { Entry } from './open-entry.ts';

export interface SearchItem {
  readonly id: string;
  readonly kind: keyof PanelStrings['course']['kinds'];
  readonly name: LocalizedText;
  readonly detail: LocalizedText;
  readonly entry?: Entry | undefined;
  /** This and the next two are the searched texts in all languages, from the most to the least important. */
  readonly heading: string;
  readonly keywords?: string;
  readonly body?: string;
  /** The log phrases that a lesson names. */
  readonly logPhrases?: readonly string[] | undefined;
}

/** Returns everything that the search can find. */
export function searchItems(stringsIn: (language: Language) => PanelStrings): readonly SearchItem[] {
  const lessons = lessonItems();
  const errors = COMMON_ERRORS.map((error): SearchItem => ({
    id: `error:${error.name}`,
    kind: 'error',
    name: inOneLanguage(error.name),
    detail: error,
    entry: lessons.find(({ id }) => id === `lesson:${error.lessonIds[0]}`)?.entry,
    heading: error.name,
    body: joined(error),
  }));
  const scenarios = builtInScenarios.map(({ name, title }): SearchItem => ({
    id: `scenario:${name}`,
    kind: 'scenario',
    name: title,
    detail: NO_TEXT,
    entry: { scenario: name },
    heading: joined(title),
  }));
  const terms = TERM_IDS.map((id): SearchItem => {
    const name = inEachLanguage((language) => stringsIn(language).definitions[id].name);
    const detail = inEachLanguage((language) => stringsIn(language).definitions[id].text);
    return {
      id: `term:${id}`,
      kind: 'term',
      name,
      detail,
      heading: joined(name),
      body: `${joined(detail)} ${TERM_INFO[id].kafka}`,
    };
  });
  const configs = documentedConfigs().map((config): SearchItem => ({
    id: `config:${config.owner}:${config.name}`,
    kind: 'config',
    name: inOneLanguage(config.name),
    detail: inEachLanguage((language) => configText(config, stringsIn(language))),
    heading: config.name,
  }));
  return [...lessons, ...errors, ...scenarios, ...terms, ...configs];
}

function lessonItems(): readonly SearchItem[] {
  return BUILT_IN_PATHS.flatMap((path) =>
    path.chapters.flatMap((chapter) =>
      chapter.lessons.map((lesson) => ({
        id: `lesson:${lesson.id}`,
        kind: path.kind,
        name: entryName(lesson),
        detail:
          path.practice === undefined
            ? path.title
            : inEachLanguage((language) => `${path.title[language]} · ${chapter.title[language]}`),
        entry: { lesson, path },
        heading: `${joined(lesson.title, lesson.question)} ${lesson.id}`,
        keywords: keywordsOf(lesson),
        body: [
          joined(chapter.title, ...mainTexts(lesson)),
          ...(lesson.production?.code ?? []),
          ...(lesson.production?.commands ?? []),
        ].join(' '),
        logPhrases: lesson.production?.logs,
      })),
    ),
  );
}

function keywordsOf({ remember, documentation, production }: Lesson): string {
  const { configs = [], metrics = [], logs = [] } = production ?? {};
  return [joined(remember), ...documentation, ...configs.map(({ name }) => name), ...metrics, ...logs].join(' ');
}

function configText(
  { owner, name, defaultText }: DocumentedConfig,
  { course, configs, configMeanings }: PanelStrings,
): string {
  const meanings: Readonly<Record<string, Readonly<Record<string, string>>>> = configMeanings;
  const isClient = owner === 'producer' || owner === 'consumer';
  const meaning = meanings[owner]?.[name] ?? (isClient ? meanings['client']?.[name] : undefined);
  const text = `${course.configOf(course.owners[owner])} ${meaning ?? ''}`.trim();
  if (defaultText === null || defaultText === '') return text;
  const amount = readableAmount(name, defaultText);
  const value = amount === null ? defaultText : `${defaultText} (${configs.amounts[amount.unit](amount.count)})`;
  return `${text} ${course.defaultIs(value)}`;
}

/** Joins texts in all languages, without their expressions. */
function joined(...texts: readonly LocalizedText[]): string {
  return texts
    .flatMap((text) => LANGUAGES.map((language) => text[language]))
    .join(' ')
    .replaceAll(/\{[^{}]*\}/g, ' ');
}
