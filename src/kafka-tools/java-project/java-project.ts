import { strToU8, zipSync } from 'fflate';
import type { ApplicationSpec } from '../../engine/client/application/application-spec.ts';
import type { DatabaseSpec } from '../../engine/client/database/database-state.ts';
import { applicationClass, settingsClass } from './application-classes.ts';
import { DATABASE_CLASSES } from './database-classes.ts';
import { HELPER_CLASSES } from './helper-classes.ts';
import { LOGGER_PROPERTIES, POM, README } from './project-files.ts';
import { TOOL_CLASSES } from './tool-classes.ts';

export interface JavaProjectOptions {
  /** The default name of an instance. The zip's folder is named after it. */
  readonly name: string;
  readonly database: DatabaseSpec;
  /** The sample orders for the topic that the application reads. */
  readonly orders?: readonly string[];
}

const DEFAULT_ORDERS: readonly string[] = ['order #1', 'order #2', 'order #3'];
const MAX_FOLDER_CHARS = 60;

/** Returns a zip with one folder, which holds a Maven project that runs an application against a real Kafka. */
export function javaProjectZip(spec: ApplicationSpec, options: JavaProjectOptions): Uint8Array {
  const words = options.name.slice(0, MAX_FOLDER_CHARS).match(/[a-z0-9]+/gi) ?? ['application'];
  const folder = [...words, 'java'].join('-');
  const files = Object.entries(javaProjectFiles(spec, options));
  return zipSync(Object.fromEntries(files.map(([path, text]) => [`${folder}/${path}`, strToU8(text)])));
}

/** Returns the project's files by path. Users' text appears only in the string literals of two Java files. */
export function javaProjectFiles(spec: ApplicationSpec, options: JavaProjectOptions): Readonly<Record<string, string>> {
  const classes = {
    Application: applicationClass(spec),
    Settings: settingsClass(spec, { ...options, orders: options.orders ?? DEFAULT_ORDERS }),
    ...HELPER_CLASSES,
    ...DATABASE_CLASSES,
    ...TOOL_CLASSES,
  };
  const sources = Object.entries(classes).map(
    ([name, text]) => [`src/main/java/example/${name}.java`, `package example;\n\n${text}`] as const,
  );
  return {
    'README.md': README,
    'pom.xml': POM,
    'src/main/resources/simplelogger.properties': LOGGER_PROPERTIES,
    ...Object.fromEntries(sources),
  };
}
