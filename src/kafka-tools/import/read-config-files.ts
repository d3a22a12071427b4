import { APPLICATION_FILE } from './application-profiles.ts';
import { isFrameworkSetting } from './application-settings.ts';
import type { InputForm } from './config-notes-en.ts';
import { NOTES } from './config-notes.ts';
import type { DeclaredCluster } from './declared-cluster.ts';
import { prepareEnvFiles } from './env-files.ts';
import { formOf, isZooKeeperConfig } from './file-forms.ts';
import { baseName, propertiesOf, type GivenFile, type GivenFiles } from './given-files.ts';
import { isApplicationSetting, readApplications, type SettingsSource } from './read-applications.ts';
import { readCompose } from './read-compose.ts';
import { readServiceCommands } from './read-service-commands.ts';
import { isKafkaSetting, readSettings, type Setting } from './read-settings.ts';
import { readStrimzi } from './read-strimzi.ts';
import { flatten, type YamlDocument } from './read-yaml.ts';
import { scriptCommands } from './script-commands.ts';
import { definitionsOf, type ComposeContext } from './compose-services.ts';
import { KAFKA_IMAGE } from './kafka-images.ts';
import { withScripts } from './script-files.ts';

const VARIABLE = /^[A-Z\d_-]+$/;

/** Reads all YAML documents, scripts and properties. Returns the lines of those that are not about Kafka. */
export function readConfigFiles(files: GivenFiles, declared: DeclaredCluster): readonly number[] {
  const noteForm = (form: InputForm, { path }: GivenFile): void =>
    void declared.notes.push(NOTES.form(form, files.all.length > 1 && path !== '' ? [baseName(path)] : []));
  const ofForm = (form: InputForm): readonly YamlDocument[] =>
    files.all.flatMap((file) => {
      const found = file.documents.filter((document) => formOf(document) === form);
      if (found.length > 0) noteForm(form, file);
      return found;
    });
  const compose = ofForm('compose');
  const services = compose.flatMap((document) =>
    definitionsOf(document.value).map(([, value]) => ({ ...document, value })),
  );
  const variables = new Map([
    ...prepareEnvFiles(services, files),
    ...files.all.flatMap((file) => Object.entries(propertiesOf(file))),
  ]);
  const applications: SettingsSource[] = [...readCompose(compose, { variables, files }, declared)];
  readStrimzi(ofForm('strimzi'), files, declared);
  for (const file of files.all)
    if (file.isScript && !files.isReferredTo(file)) readScript(file, { variables, files }, declared);
  const skipped = files.all.flatMap((file) => {
    const { path } = file;
    if (file.isScript) noteForm('script', file);
    if (files.isReferredTo(file) && file.documents.length === 0) return [];
    if (file.isScript) return [];
    // Beside a Compose file, these are its variables.
    const all = settingsOf(file).filter(
      ({ name }) => compose.length === 0 || !VARIABLE.test(name) || isFrameworkSetting(name) || name === '---',
    );
    const names = all.map(({ name }) => name);
    if (isZooKeeperConfig(names)) declared.zooKeeperFiles.push({ path, names });
    const isApplication = all.some(isApplicationSetting);
    const isEnvironment = all.every(({ name }) => VARIABLE.test(name));
    if (isApplication) applications.push({ path, settings: all, ...(isEnvironment ? { service: '' } : {}) });
    const plain =
      isApplication && APPLICATION_FILE.test(baseName(path)) ? [] : all.filter((one) => !isApplicationSetting(one));
    if (!readSettings(plain, { path, variables }, declared) && !isApplication)
      return [...new Set(all.filter(({ name }) => !VARIABLE.test(name)).map((one) => one.line))];
    noteForm('settings', file);
    return [];
  });
  declared.hasConfigFiles =
    declared.nodes.length + declared.topics.length + Object.keys(declared.serverConfigs).length > 0;
  readApplications(applications, variables, declared);
  return skipped;
}

/** Reads a script that no service runs. */
function readScript(
  { path, text, firstLine: line }: GivenFile,
  { variables, files }: ComposeContext,
  declared: DeclaredCluster,
): void {
  const { commands, scripts } = withScripts(scriptCommands(text, variables), {
    mounts: [],
    environment: variables,
    files,
  });
  const name = baseName(path).replace(/\.\w+$/, '') || 'script';
  const runsTools = readServiceCommands({ name, labels: {}, commands, line, file: path }, declared);
  if (!runsTools || scripts.some((one) => one.path.endsWith('.py'))) declared.notes.push(NOTES.unknownTopics(path));
  for (const script of scripts) if (script.isMissing) declared.notes.push(NOTES.missingFile(path, script.path));
  if (commands.some(startsServer)) declared.notes.push(NOTES.foreignForm(path, 'launcher'));
}

function startsServer(words: readonly string[]): boolean {
  const has = (pattern: RegExp): boolean => words.some((word) => pattern.test(word));
  if (words[0] === 'docker' && words[1] === 'run') return has(KAFKA_IMAGE) && !has(/kafka-(?:topics|configs|console)/);
  return words[0] === 'helm' || has(/kafka-server-start(?:\.sh)?$/);
}

/** Returns a file's properties and the values of its YAML documents, in their order. */
function settingsOf({ settings, documents }: GivenFile): readonly Setting[] {
  const inDocuments = documents.flatMap((document) => {
    // Settings that were pasted right below a Compose file or a resource are part of its document.
    const own = flatten(document.value).filter(
      ([name]) =>
        formOf(document) === 'settings' ||
        isFrameworkSetting(name) ||
        /^(?:producer|consumer)\.acks$/.test(name) ||
        isKafkaSetting(name),
    );
    return [['---', ''] as const, ...own].map(([name, value]) => ({ name, value, line: document.line }));
  });
  return [...settings, ...inDocuments].sort((a, b) => a.line - b.line);
}
