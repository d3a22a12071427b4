import { splitLines } from '../../scenario/format/saved-text.ts';
import { baseName, definitionsOf } from './compose-services.ts';
import { NOTES } from './config-notes.ts';
import { declaresAnything, emptyDeclaration, type DeclaredCluster } from './declared-cluster.ts';
import { DescriptionError, type DescribedCluster } from './described-cluster.ts';
import { readCompose } from './read-compose.ts';
import { isKafkaSetting, readSettings } from './read-settings.ts';
import { readStrimzi } from './read-strimzi.ts';
import { readToolOutput } from './read-tool-output.ts';
import { createYamlParser, flatten, textAt, valueAt, type YamlDocument } from './read-yaml.ts';
import { splitInput, type SplitInput } from './split-input.ts';
import type { InputForm } from './config-notes-en.ts';

const MAX_DESCRIPTION_CHARS = 2_000_000;

/** The reason for rejecting a text in which nothing was recognized. */
export const NOT_A_DESCRIPTION =
  'expected the output of kafka-topics.sh --describe or another Kafka tool, a Compose file with a Kafka service, Strimzi resources, Kafka or Spring properties, or a plan for kafka-reassign-partitions.sh';

/** A file, or pasted text with an empty name. */
export interface ImportSource {
  readonly name: string;
  readonly text: string;
}

interface Place {
  readonly line: number;
  /** The name of the source, if there are several. */
  readonly file?: string;
}

export type DescriptionResult =
  | { readonly ok: true; readonly cluster: DescribedCluster }
  | (Place & { readonly ok: false; readonly reason: string });

/** Reads config files and the output of Kafka's tools, in any number and order, as the description of one cluster. */
export function readDescription(sources: readonly ImportSource[]): DescriptionResult {
  const chars = sources.reduce((sum, { text }) => sum + text.length, 0);
  if (chars > MAX_DESCRIPTION_CHARS)
    return {
      ok: false,
      line: 1,
      reason: `the text has ${chars} characters; at most ${MAX_DESCRIPTION_CHARS} are allowed`,
    };
  if (sources.every(({ text }) => text.trim() === '')) return { ok: false, line: 1, reason: 'the text is empty' };
  // The readers number the lines of all sources in one sequence, with an empty line between two sources.
  let nextLine = 1;
  const inputs = sources.map(({ name, text }) => {
    const firstLine = nextLine;
    nextLine += splitLines(text).length + 1;
    return { file: baseName(name), firstLine, ...splitInput(text, firstLine) };
  });
  const placeOf = (line: number): Place => {
    const { file = '', firstLine = 1 } = inputs.findLast((input) => input.firstLine <= line) ?? {};
    return { line: line - firstLine + 1, ...(file === '' || inputs.length === 1 ? {} : { file }) };
  };
  try {
    const declared = emptyDeclaration();
    const skipped = readConfigFiles(inputs, declared);
    declared.hasConfigFiles =
      declared.nodes.length + declared.topics.length + Object.keys(declared.settings.broker).length > 0;
    const before = JSON.stringify(declared);
    const cluster = readToolOutput(inputs.map(({ rest }) => rest.join('\n')).join('\n\n'), declared);
    const hasOutput = cluster.topics.length + cluster.groups.length > 0;
    if (!hasOutput && !declaresAnything(declared)) return { ok: false, line: 1, reason: NOT_A_DESCRIPTION };
    if (hasOutput || JSON.stringify(declared) !== before) declared.notes.push(NOTES.form('output', []));
    return {
      ok: true,
      cluster: { ...cluster, unread: [...skipped, ...cluster.unread.map(({ line }) => line)].map(placeOf) },
    };
  } catch (error) {
    if (error instanceof DescriptionError) return { ok: false, ...placeOf(error.line), reason: error.message };
    throw error;
  }
}

/** Reads all YAML documents and properties. Returns the lines of those that are not about Kafka. */
function readConfigFiles(
  inputs: readonly (SplitInput & { readonly file: string })[],
  declared: DeclaredCluster,
): readonly number[] {
  const parseYaml = createYamlParser();
  const parsed = inputs.map((input) => ({
    ...input,
    documents: input.yaml.map(({ text, line }) => parseYaml(text, line)),
  }));
  const noteForm = (form: InputForm, file: string): void =>
    void declared.notes.push(NOTES.form(form, inputs.length > 1 && file !== '' ? [file] : []));
  const ofForm = (form: InputForm): readonly YamlDocument[] =>
    parsed.flatMap(({ file, documents }) => {
      const found = documents.filter((document) => formOf(document) === form);
      if (found.length > 0) noteForm(form, file);
      return found;
    });
  const entries = inputs.map(
    ({ file, settings }) => [file, Object.fromEntries(settings.map(({ name, value }) => [name, value]))] as const,
  );
  const variables = new Map(entries.flatMap(([, settings]) => Object.entries(settings)));
  const compose = ofForm('compose');
  readCompose(compose, { variables, files: new Map(entries) }, declared);
  readStrimzi(ofForm('strimzi'), declared);
  return parsed.flatMap(({ file, settings, documents }) => {
    const all = [
      // Beside a Compose file, these are its variables.
      ...settings.filter(({ name }) => compose.length === 0 || !/^(?!SPRING_)[A-Z\d_]+$/.test(name)),
      ...documents.flatMap((document) =>
        [['---', ''] as const, ...settingsOf(document)].map(([name, value]) => ({ name, value, line: document.line })),
      ),
    ].sort((a, b) => a.line - b.line);
    if (!readSettings(all, { file, variables }, declared))
      return [...new Set(all.filter(({ name }) => !/^[A-Z\d_-]+$/.test(name)).map(({ line }) => line))];
    noteForm('settings', file);
    return [];
  });
}

function formOf({ value }: YamlDocument): InputForm {
  if (textAt(value, 'kind') !== '') return 'strimzi';
  const isCompose =
    definitionsOf(value).length > 0 &&
    (valueAt(value, 'services') !== undefined || valueAt(value, 'spring') === undefined);
  return isCompose ? 'compose' : 'settings';
}

/** Returns a document's settings. Those that were pasted right below a Compose file or a resource are part of it. */
function settingsOf(document: YamlDocument): readonly (readonly [string, string])[] {
  const all = flatten(document.value);
  return formOf(document) === 'settings'
    ? all
    : all.filter(([name]) => /^spring\.|^(?:producer|consumer)\.acks$/.test(name) || isKafkaSetting(name));
}
