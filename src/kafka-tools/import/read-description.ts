import { splitLines } from '../../scenario/format/saved-text.ts';
import { NOTES } from './config-notes.ts';
import { declaresAnything, emptyDeclaration, type DeclaredCluster } from './declared-cluster.ts';
import { DescriptionError, type DescribedCluster } from './described-cluster.ts';
import { foreignFormOf, isScript } from './file-forms.ts';
import { baseName, GivenFiles, type EnvFileReader, type GivenFile } from './given-files.ts';
import { readConfigFiles } from './read-config-files.ts';
import { readToolOutput } from './read-tool-output.ts';
import { createYamlParser } from './read-yaml.ts';
import { splitInput } from './split-input.ts';

const MAX_DESCRIPTION_CHARS = 2_000_000;

/** The reason for rejecting a text in which nothing was recognized. */
export const NOT_A_DESCRIPTION =
  'expected the output of kafka-topics.sh --describe or another Kafka tool, a Compose file with a Kafka service, Strimzi resources, Kafka, Spring or Quarkus properties, a script that creates topics, or a plan for kafka-reassign-partitions.sh. Terraform, Helm values and other Kubernetes manifests are not read';

/** A file, or pasted text with an empty name. */
export interface ImportSource {
  readonly name: string;
  readonly text: string;
  /** The page has no access to a file's folder, and leaves this out. */
  readonly readEnvFile?: EnvFileReader;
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
  const inputs = sources.map(({ name, text, readEnvFile }) => {
    const firstLine = nextLine;
    nextLine += splitLines(text).length + 1;
    return { path: name, text, firstLine, readEnvFile };
  });
  const placeOf = (line: number): Place => {
    const { path = '', firstLine = 1 } = inputs.findLast((input) => input.firstLine <= line) ?? {};
    return { line: line - firstLine + 1, ...(path === '' || inputs.length === 1 ? {} : { file: baseName(path) }) };
  };
  try {
    const parseYaml = createYamlParser();
    const files = new GivenFiles(
      inputs.map((input): GivenFile => {
        const { yaml, settings, rest } = splitInput(input.text, input.firstLine);
        return isScript(input.path, input.text, { yaml, settings, rest })
          ? { ...input, isScript: true, documents: [], settings: [], rest: rest.map(() => '') }
          : {
              ...input,
              isScript: false,
              documents: yaml.map(({ text, line }) => parseYaml(text, line)),
              settings,
              rest,
            };
      }),
    );
    const declared = emptyDeclaration();
    const skipped = readConfigFiles(files, declared);
    const before = JSON.stringify(declared);
    const { readLines, ...cluster } = readToolOutput(
      files.all.map(({ rest }) => rest.join('\n')).join('\n\n'),
      declared,
    );
    const hasOutput = cluster.topics.length + cluster.groups.length > 0;
    if (!hasOutput && !declaresAnything(declared)) return { ok: false, line: 1, reason: NOT_A_DESCRIPTION };
    if (hasOutput || JSON.stringify(declared) !== before) declared.notes.push(NOTES.form('output', []));
    const used = files.all.filter((file) => files.isReferredTo(file) && file.documents.length === 0);
    const unreadLines = cluster.unread
      .map(({ line }) => line)
      .filter((line) => !used.some(({ rest, firstLine }) => line >= firstLine && line < firstLine + rest.length));
    // The Compose reader has judged the scripts and the properties that its services use.
    for (const file of files.all) if (!used.includes(file)) noteForm(file, { readLines, unreadLines }, declared);
    return { ok: true, cluster: { ...cluster, unread: [...skipped, ...unreadLines].map(placeOf) } };
  } catch (error) {
    if (error instanceof DescriptionError) return { ok: false, ...placeOf(error.line), reason: error.message };
    throw error;
  }
}

/** Notes a file that has no documented form, or that creates topics in lines which were not read. */
function noteForm(
  file: GivenFile,
  facts: {
    readonly readLines: readonly number[];
    readonly unreadLines: readonly number[];
  },
  { notes }: DeclaredCluster,
): void {
  const textsOf = (lines: readonly number[]): readonly string[] =>
    lines.flatMap((line) => file.rest[line - file.firstLine] ?? []);
  const unread = textsOf(facts.unreadLines);
  const hasOutput = textsOf(facts.readLines).some((text) => /\w/.test(text));
  const form = foreignFormOf(file, { hasOutput, unread });
  if (form !== null) notes.push(NOTES.foreignForm(file.path, form));
  else if (!hasOutput && unread.some((text) => /--create\b/.test(text))) notes.push(NOTES.unknownTopics(file.path));
}
