/** The languages of all text, each with its own name. English comes first, and stands in for a missing translation. */
export const LANGUAGE_NAMES = { en: 'English', ko: '한국어' } as const;

export type Language = keyof typeof LANGUAGE_NAMES;

export const LANGUAGES = Object.keys(LANGUAGE_NAMES) as [Language, ...Language[]];

export type ByLanguage<T> = Readonly<Record<Language, T>>;

/** A text of a lesson or a scenario, or one that is made before its reader's language is known. */
export type LocalizedText = ByLanguage<string>;

export function inEachLanguage<T>(valueIn: (language: Language) => T): ByLanguage<T> {
  return Object.fromEntries(LANGUAGES.map((language) => [language, valueIn(language)])) as ByLanguage<T>;
}

/** Returns a text that all readers get as it is, such as a name or what its author wrote in one language. */
export function inOneLanguage(text: string): LocalizedText {
  return inEachLanguage(() => text);
}

/** Declares the strings of one area of the product, or their loaders. Each language has a file of its own. */
export function catalog<T>(translations: { readonly en: T } & Partial<ByLanguage<NoInfer<T>>>): ByLanguage<T> {
  return inEachLanguage((language) => translations[language] ?? translations.en);
}

/** Returns one of a catalog's texts in every language. */
export function localize<T>(strings: ByLanguage<T>, select: (strings: T) => string): LocalizedText {
  return inEachLanguage((language) => select(strings[language]));
}

/** Returns the language of a tag such as `ko-KR`. */
export function languageOfTag(tag: string): Language {
  return LANGUAGES.find((language) => language === tag.split('-')[0]) ?? 'en';
}

/** Returns the language to which the page's switch leads. */
export function nextLanguage(language: Language): Language {
  return LANGUAGES[LANGUAGES.indexOf(language) + 1] ?? 'en';
}
