import type { InstantUs } from '../../engine/kernel/units.ts';
import { builtInScenario, builtInScenarios } from '../built-in/built-in-scenarios.ts';
import { MAX_COMMANDS } from '../format/parse-scenario.ts';
import { quoted, readCommand, unescapeText } from './readable-command.ts';
import { escapeText, writeCommand } from './write-command.ts';
import { UI_STATE_FIELDS, readUiState, writeUiState, type Field } from './readable-ui-state.ts';
import {
  validateFork,
  indexOutOfOrder,
  LINK_LIMITS,
  LinkParseError,
  validateLinkTime,
  type SharedBranch,
  type SharedCommand,
  type SharedRun,
  type RunIntro,
} from './shared-run.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { modeSwitchError } from '../../projection/other-mode.ts';
import { scenarioAsChosen } from '../built-in/chosen-scenario.ts';

const US_PER_SECOND = 1_000_000;
const TIME = /^(\d{1,11})(?:\.(\d{1,6}))?(s|ms|us)$/;
const DECIMALS = { s: 6, ms: 3, us: 0 } as const;

/** Formats microseconds as seconds, such as `12.5s`. */
export function writeTime(instantUs: InstantUs): string {
  const fraction = String(instantUs % US_PER_SECOND)
    .padStart(6, '0')
    .replace(/0+$/, '');
  return `${Math.floor(instantUs / US_PER_SECOND)}${fraction === '' ? '' : `.${fraction}`}s`;
}

/** Parses `12.5s`, `12500ms` or `12500000us` to integer microseconds. Throws if it is invalid. */
export function readTime(source: string, position: number): InstantUs {
  const match = TIME.exec(source);
  const [, whole, fraction = '', unit] = match ?? [];
  if (whole === undefined || unit === undefined)
    throw new LinkParseError(position, `expected a time such as 12.5s, got ${quoted(source)}`);
  const decimals = DECIMALS[unit as keyof typeof DECIMALS];
  if (fraction.length > decimals)
    throw new LinkParseError(position, `${quoted(source)} is more precise than a microsecond`);
  const instantUs = Number(whole + fraction.padEnd(decimals, '0'));
  if (instantUs > LINK_LIMITS.instantUs) throw new LinkParseError(position, `${quoted(source)} is longer than one day`);
  return instantUs;
}

/** Returns the readable part after `#/1/`, or null if the run has no readable form. The scenario must be built in, in either mode. */
export function writeReadable(run: SharedRun): string | null {
  const fields = [`seed=${run.seed}`];
  const { mode } = run.scenario.cluster;
  if (mode !== builtInScenario(run.scenario.name)?.cluster.mode) fields.push(`mode=${mode}`);
  if (run.script === 'replaced') fields.push('script=off');
  for (const { atUs, command } of run.commands) {
    const written = writeCommand(command);
    if (written === null) return null;
    fields.push(`do=${writeTime(atUs)}:${written}`);
  }
  const look = writeUiState(run.look);
  const branch = run.branch === null ? null : escapeText(run.branch.name);
  if (look === null || (run.branch !== null && branch === null)) return null;
  if (run.branch !== null) fields.push(`branch=${branch}@${writeTime(run.branch.forkUs)}`);
  for (const name of INTRO_FIELDS) {
    const text = escapeText(run.intro?.[name] ?? '');
    if (text === null) return null;
    if (text !== '') fields.push(`${name}=${text}`);
  }
  fields.push(...look, `t=${writeTime(run.momentUs)}`);
  if (run.engineVersion !== null) fields.push(`v=${run.engineVersion}`);
  if (run.traceHash !== null) fields.push(`hash=${run.traceHash}`);
  return `${run.scenario.name}?${fields.join('&')}`;
}

/**
 * Parses a generated or hand-written readable link and throws if it is invalid. `start` is its position in the link.
 */
export function readReadable(source: string, start: number): SharedRun {
  const question = source.indexOf('?');
  const name = question < 0 ? source : source.slice(0, question);
  const scenario = builtInScenario(name);
  if (scenario === undefined)
    throw new LinkParseError(
      start,
      `there is no scenario named ${quoted(name)}; built-in scenarios: ${builtInScenarios.map((one) => one.name).join(', ')}`,
    );
  const fields = question < 0 ? [] : splitFields(source.slice(question + 1), start + question + 1);
  const single = new Map<string, Field>();
  const commands: SharedCommand[] = [];
  const positions: number[] = [];
  for (const field of fields) {
    if (field.name === 'do') {
      positions.push(field.position);
      commands.push(readTimedCommand(field));
      if (commands.length > MAX_COMMANDS)
        throw new LinkParseError(field.position, `more than ${MAX_COMMANDS} commands`);
    } else if (single.has(field.name)) throw new LinkParseError(field.position, `${field.name} appears more than once`);
    else single.set(field.name, field);
  }
  const late = indexOutOfOrder(commands);
  if (late >= 0) throw new LinkParseError(positions[late] ?? start, 'this command is earlier than the one before it');
  const momentUs = readOptional(single.get('t'), readLinkTime) ?? 0;
  const branch = readOptional(single.get('branch'), readBranch);
  const error = validateFork(branch, momentUs);
  if (error !== null) throw new LinkParseError(single.get('branch')?.position ?? start, error);
  return {
    scenario:
      readOptional(single.get('mode'), (value, position) => readInMode(scenario, { value, position })) ?? scenario,
    seed: readOptional(single.get('seed'), readSeed) ?? scenario.seed,
    script: readOptional(single.get('script'), readScript) ?? 'played',
    commands,
    momentUs,
    engineVersion: readOptional(single.get('v'), readVersion),
    traceHash: readOptional(single.get('hash'), readHash),
    branch,
    look: readUiState(single),
    ...(INTRO_FIELDS.some((field) => single.has(field)) ? { intro: readIntro(single) } : {}),
  };
}

function readInMode(scenario: Scenario, { value: mode, position }: Omit<Field, 'name'>): Scenario {
  if (mode !== 'kraft' && mode !== 'zookeeper')
    throw new LinkParseError(position, `mode can be kraft or zookeeper, got ${quoted(mode)}`);
  const error = modeSwitchError(scenario, mode);
  if (error !== null) throw new LinkParseError(position, `${scenario.name} cannot run in ${mode} mode: ${error}`);
  return scenarioAsChosen(scenario, { mode });
}

function readIntro(fields: ReadonlyMap<string, Field>): RunIntro {
  const read = (name: string, maxChars: number): string => {
    const field = fields.get(name);
    if (field === undefined) return '';
    const text = unescapeText(field.value, field.position);
    if (text.length > maxChars)
      throw new LinkParseError(field.position, `a ${name} has at most ${maxChars} characters`);
    return text;
  };
  return { title: read('title', LINK_LIMITS.titleChars), note: read('note', LINK_LIMITS.noteChars) };
}

const INTRO_FIELDS = ['title', 'note'] as const;
export const FIELD_NAMES = [
  'seed',
  'mode',
  'script',
  'do',
  'branch',
  ...INTRO_FIELDS,
  ...UI_STATE_FIELDS,
  't',
  'v',
  'hash',
];

function splitFields(source: string, start: number): Field[] {
  const fields: Field[] = [];
  let at = start;
  for (const part of source.split('&')) {
    const equals = part.indexOf('=');
    const name = equals < 0 ? part : part.slice(0, equals);
    if (equals < 0 || !FIELD_NAMES.includes(name))
      throw new LinkParseError(at, `expected ${FIELD_NAMES.join('=, ')}=, got ${quoted(part)}`);
    fields.push({ name, value: part.slice(equals + 1), position: at + equals + 1 });
    at += part.length + 1;
  }
  return fields;
}

function readOptional<T>(field: Field | undefined, read: (value: string, position: number) => T): T | null {
  return field === undefined ? null : read(field.value, field.position);
}

function readLinkTime(value: string, position: number): InstantUs {
  const momentUs = readTime(value, position);
  const error = validateLinkTime(momentUs);
  if (error !== null) throw new LinkParseError(position, error);
  return momentUs;
}

function readTimedCommand({ value, position }: Field): SharedCommand {
  const colon = value.indexOf(':');
  if (colon < 0)
    throw new LinkParseError(
      position,
      `expected a time and a command such as 8s:killProcess(b1), got ${quoted(value)}`,
    );
  return {
    atUs: readTime(value.slice(0, colon), position),
    command: readCommand(value.slice(colon + 1), position + colon + 1),
  };
}

/** Parses a percent-encoded branch such as `what if b3 dies@12.5s`. */
function readBranch(value: string, position: number): SharedBranch {
  const at = value.lastIndexOf('@');
  const name = unescapeText(value.slice(0, Math.max(0, at)), position);
  if (name === '') throw new LinkParseError(position, `expected a branch such as what-if@12.5s, got ${quoted(value)}`);
  if (name.length > LINK_LIMITS.branchNameChars)
    throw new LinkParseError(position, `a branch name must have at most ${LINK_LIMITS.branchNameChars} characters`);
  return { name, forkUs: readTime(value.slice(at + 1), position + at + 1) };
}

function readScript(value: string, position: number): SharedRun['script'] {
  if (value !== 'off') throw new LinkParseError(position, `script can only be off, got ${quoted(value)}`);
  return 'replaced';
}

function readSeed(value: string, position: number): number {
  return readInteger({ value, position, max: 4_294_967_295 });
}

function readVersion(value: string, position: number): number {
  return readInteger({ value, position, max: 1_000_000 });
}

function readInteger(source: { readonly value: string; readonly position: number; readonly max: number }): number {
  const { value, position, max } = source;
  if (!/^(0|[1-9]\d{0,9})$/.test(value) || Number(value) > max)
    throw new LinkParseError(position, `expected an integer up to ${max}, got ${quoted(value)}`);
  return Number(value);
}

function readHash(value: string, position: number): string {
  if (!/^[0-9a-f]{16}$/.test(value))
    throw new LinkParseError(position, `expected 16 hexadecimal digits, got ${quoted(value)}`);
  return value;
}
