import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { printLine } from '../kafka/report.ts';
import { MUTANTS, type Mutant } from './mutants.ts';
import { measureGuards } from './random-guards.ts';

/*
 * `npm run test:mutants -- [NAME...] [--seconds 120] [--jobs N]` plants each bug in a copy of the source, builds the
 * command line from it and runs the swarm, which is given nothing but the mode. `--draw N` disables random guards
 * instead.
 */

/** The part of `highwater simulate --json` that is needed here. */
interface Violation {
  readonly seed: number;
  readonly check: string;
  readonly detail: string;
}

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const BUILD_CONFIG = 'scripts/vite-cli.config.ts';
const LAST_SEED = 1_000_000;
/** The swarm finishes its current seeds after the limit, so only a process that is much later hangs. */
const HANG_SECONDS = 120;

const { values: options, positionals: names } = parseArgs({
  options: { seconds: { type: 'string', default: '120' }, jobs: { type: 'string' }, draw: { type: 'string' } },
  allowPositionals: true,
});
const unknown = names.filter((name) => !MUTANTS.some((mutant) => mutant.name === name));
if (unknown.length > 0 || !(Number(options.seconds) > 0)) {
  const known = MUTANTS.map(({ name }) => name).join(', ');
  printLine(unknown.length > 0 ? `Unknown bug ${unknown[0]}. The bugs are: ${known}` : '--seconds must be positive');
  process.exit(2);
}

if (options.draw !== undefined && (!/^[1-9]\d*$/.test(options.draw) || names.length > 0)) {
  printLine('--draw takes a positive integer, and no names of bugs');
  process.exit(2);
}

const copy = mkdtempSync(join(tmpdir(), 'highwater-mutants-'));
try {
  for (const path of ['src', 'docs/reference/fidelity.md', 'package.json', 'tsconfig.json', BUILD_CONFIG])
    cpSync(join(ROOT, path), join(copy, path), { recursive: true });
  symlinkSync(join(ROOT, 'node_modules'), join(copy, 'node_modules'), 'junction');
  if (options.draw === undefined) testPlantedBugs();
  else measureGuards(copy, Number(options.draw));
} finally {
  rmSync(copy, { recursive: true });
}

function testPlantedBugs(): void {
  build('original');
  printRow(['Bug', 'Area', 'Caught by', 'Seed', 'Seconds']);
  const results = MUTANTS.filter(({ name }) => names.length === 0 || names.includes(name)).map(testMutant);
  const passed = results.filter(Boolean).length;
  printLine(`${passed} passed, ${results.length - passed} failed`);
  process.exitCode = passed === results.length ? 0 : 1;
}

/** Prints a mutant's row, and returns whether the swarm caught it. */
function testMutant(mutant: Mutant): boolean {
  const { name, area } = mutant;
  try {
    buildMutant(mutant);
    const startMs = performance.now();
    const violation = findViolation(mutant.mode);
    const seconds = ((performance.now() - startMs) / 1000).toFixed(0);
    printRow([name, area, violation?.check ?? 'SURVIVED', String(violation?.seed ?? ''), seconds]);
    if (violation !== null) printLine(`  ${violation.detail.slice(0, 150)}`);
    return violation !== null;
  } catch (error) {
    printRow([name, area, 'ERROR']);
    printLine(`  ${error instanceof Error ? error.message : String(error)}`);
    return false;
  }
}

function buildMutant({ file, from, to }: Mutant): void {
  const path = join(copy, 'src/engine', file);
  const source = readFileSync(path, 'utf8');
  const parts = source.split(from);
  if (parts.length !== 2) throw new Error(`the text to replace occurs ${parts.length - 1} times in ${file}`);
  writeFileSync(path, parts.join(to));
  try {
    build('mutant');
  } finally {
    writeFileSync(path, source);
  }
}

function build(name: 'original' | 'mutant'): void {
  const vite = join(ROOT, 'node_modules/vite/bin/vite.js');
  const args = [vite, 'build', '--config', BUILD_CONFIG, '--configLoader', 'runner', '--outDir', `lib/${name}`];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: copy, encoding: 'utf8' });
  if (status !== 0) throw new Error(`the ${name} does not build: ${stderr}`);
}

/** Returns the mutant's first violation within the time limit, passing over seeds that also fail without the bug. */
function findViolation(mode: Mutant['mode']): Violation | null {
  const deadlineMs = performance.now() + 1000 * Number(options.seconds);
  for (let firstSeed = 1; performance.now() < deadlineMs;) {
    const seconds = Math.ceil((deadlineMs - performance.now()) / 1000);
    const violation = simulate('mutant', mode, `${firstSeed}..${LAST_SEED}`, seconds);
    if (violation === null) return null;
    // The bundler does not check names, so a replacement that uses an unknown one fails only when it runs.
    if (violation.detail.endsWith(' is not defined'))
      throw new Error(`the mutant does not compile: ${violation.detail}`);
    if (simulate('original', mode, String(violation.seed), seconds) === null) return violation;
    printLine(`  Seed ${violation.seed} also fails without the bug.`);
    firstSeed = violation.seed + 1;
  }
  return null;
}

function simulate(name: 'original' | 'mutant', mode: string, seeds: string, seconds: number): Violation | null {
  const args = ['simulate', '--mode', mode, '--seeds', seeds, '--json', '--no-shrink', '--seconds', String(seconds)];
  const jobs = options.jobs === undefined ? [] : ['--jobs', options.jobs];
  const { status, stdout, stderr } = spawnSync(process.execPath, [`lib/${name}/highwater.js`, ...args, ...jobs], {
    cwd: copy,
    encoding: 'utf8',
    timeout: 1000 * (seconds + HANG_SECONDS),
  });
  if (status === null) throw new Error(`the swarm of the ${name} did not finish`);
  if (status > 1 || stdout === '') throw new Error(`the swarm of the ${name} failed: ${stderr.slice(-1000)}`);
  return (JSON.parse(stdout) as { readonly violation: Violation | null }).violation;
}

function printRow(cells: readonly string[]): void {
  const widths = [28, 27, 32, 6];
  printLine(cells.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(''));
}
