import { APPLICATION_FILE } from './application-profiles.ts';
import { isFrameworkSetting } from './application-settings.ts';
import type { InputForm } from './config-notes-en.ts';
import { NOTES } from './config-notes.ts';
import type { DeclaredCluster } from './declared-cluster.ts';
import { formOf } from './file-forms.ts';
import { baseName, propertiesOf, type GivenFile, type GivenFiles } from './given-files.ts';
import { isApplicationSetting, readApplications, type SettingsSource } from './read-applications.ts';
import { readCompose } from './read-compose.ts';
import { readServiceCommands } from './read-service-commands.ts';
import { isKafkaSetting, readSettings, type Setting } from './read-settings.ts';
import { readStrimzi } from './read-strimzi.ts';
import { flatten, type YamlDocument } from './read-yaml.ts';
import { scriptCommands } from './script-commands.ts';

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
  const variables = new Map(files.all.flatMap((file) => Object.entries(propertiesOf(file))));
  const compose = ofForm('compose');
  const applications: SettingsSource[] = [...readCompose(compose, { variables, files }, declared)];
  readStrimzi(ofForm('strimzi'), files, declared);
  const skipped = files.all.flatMap((file) => {
    const { path, text, firstLine: line } = file;
    if (file.isScript) noteForm('script', file);
    if (files.isReferredTo(file) && file.documents.length === 0) return [];
    if (file.isScript) {
      const commands = scriptCommands(text, variables);
      const name = baseName(path).replace(/\.\w+$/, '') || 'script';
      if (!readServiceCommands({ name, labels: {}, commands, line, file: path }, declared))
        declared.notes.push(NOTES.unknownTopics(path));
      return [];
    }
    // Beside a Compose file, these are its variables.
    const all = settingsOf(file).filter(
      ({ name }) => compose.length === 0 || !VARIABLE.test(name) || isFrameworkSetting(name) || name === '---',
    );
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
