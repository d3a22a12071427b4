import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { printable, UsageError, type ExitStatus, type Io } from '../kafka-tools/output.ts';
import { scenarioText } from '../scenario/links/exported-scenario.ts';
import { reportCluster } from './cluster-report.ts';
import { importPaths } from './import-paths.ts';
import type { Language } from '../engine/kernel/language.ts';
import { noteStrings } from '../kafka-tools/import/note-strings.ts';
import { errorMessage } from '../engine/kernel/error-message.ts';
import { kindOfNote, type NoteKind } from '../kafka-tools/import/import-notes.ts';
import { withoutSecrets } from '../engine/configs/secret-configs.ts';

const WARNINGS: readonly NoteKind[] = ['unread', 'broken', 'warning'];

export interface ImportOptions {
  /** The file to write the scenario to. */
  readonly output?: string;
  readonly json?: true;
  readonly lang: Language;
}

/** Converts files to a scenario as the page's import dialog does, and writes, prints or plays that scenario. */
export function importFiles(paths: readonly string[], { output, json, lang }: ImportOptions, io: Io): ExitStatus {
  const { scenario, notes } = withoutSecrets(importPaths(paths));
  const texts = notes.map((note) => noteStrings(note)[lang]);
  if (output !== undefined) {
    if (paths.some((path) => resolve(output) === resolve(path)))
      throw new UsageError(`--output ${output}: this is the input file`);
    writeScenario(output, scenarioText(scenario));
  }
  if (json) printJson({ ...reportCluster(scenario, notes), notes: texts }, io);
  else {
    if (output === undefined) printJson(scenario, io);
  }
  for (const note of notes) {
    const isWarning = WARNINGS.includes(kindOfNote(note));
    if (isWarning || !json) io.err(printable(`${isWarning ? 'warning: ' : ''}${noteStrings(note)[lang]}`));
  }
  return 0;
}

function writeScenario(path: string, text: string): void {
  try {
    writeFileSync(path, text);
  } catch (error) {
    throw new UsageError(`--output ${path}: ${errorMessage(error)}`, {
      cause: error,
    });
  }
}

/** Prints JSON. It also escapes the control characters that `JSON.stringify` leaves, which terminals interpret. */
function printJson(value: unknown, io: Io): void {
  const escape = (character: string): string => `\\u00${character.charCodeAt(0).toString(16)}`;
  io.out(JSON.stringify(value, null, 2).replaceAll(/[\u007F-\u009F]/g, escape));
}
