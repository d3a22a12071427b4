import type { EventView } from '../view.ts';
import { commandResultEn } from './command-result-en.ts';
import { commandResultKo } from './command-result-ko.ts';
import type { Sentence } from './sentence.ts';
import { catalog, type Language } from '../../engine/kernel/language.ts';

const STRINGS = catalog({ en: commandResultEn, ko: commandResultKo });

/** Returns a short sentence about a rejected command, without the tool's output. Other events return null. */
export function narrateCommandResult(language: Language, { event }: EventView): Sentence | null {
  return event.type === 'CommandRefused' ? STRINGS[language].commandRejected(event.error) : null;
}
