import { type LocalizedText, catalog, localize } from '../../engine/kernel/language.ts';
import { findingsEn } from './findings-en.ts';
import { findingsKo } from './findings-ko.ts';

/** The result of evaluating a claim. */
export interface ClaimResult {
  readonly holds: boolean;
  /** A short description of the actual state, shown when the claim fails. */
  readonly found: LocalizedText;
}

const FINDINGS = catalog({ en: findingsEn, ko: findingsKo });

export function finding(select: (words: typeof findingsEn) => string): LocalizedText {
  return localize(FINDINGS, select);
}
