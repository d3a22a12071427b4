import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { RELEASE_VERSIONS } from '../../engine/kernel/release.ts';
import { kafkaClassPath, missingPrograms } from '../kafka/class-path.ts';

/** The paths of the installed clients. */
export interface Installed {
  readonly kcat: string;
  readonly franzGo: string;
  /** The franz-go applications that run under chaos. */
  readonly franzGoChaos: string;
  readonly classPath: string;
  readonly python: string;
}

export const EXAMPLES = fileURLToPath(new URL('../../../examples/', import.meta.url));
const CACHE = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'highwater', 'clients');

/** Installs the clients that are missing. All but kcat go into the user's cache directory. */
export function installClients(): Installed {
  const missing = missingPrograms() ?? ['go', 'python3'].find((program) => !isInstalled(program));
  if (missing !== undefined)
    throw new Error(`test:clients needs Java, Maven, Go and Python, and ${missing} is missing.`);
  mkdirSync(CACHE, { recursive: true });
  return {
    kcat: installKcat(),
    franzGo: buildGoProgram('franz-go/'),
    franzGoChaos: buildGoProgram('franz-go/chaos/'),
    classPath: kafkaClassPath(RELEASE_VERSIONS['4.4']),
    python: installPythonClient(),
  };
}

function isInstalled(program: string): boolean {
  return spawnSync(program, ['-h'], { stdio: 'ignore' }).error === undefined;
}

function installKcat(): string {
  if (isInstalled('kcat')) return 'kcat';
  if (!isInstalled('apt-get') || process.getuid?.() !== 0)
    throw new Error('test:clients needs kcat. Install it with `sudo apt-get install kcat` or `brew install kcat`.');
  execFileSync('apt-get', ['update', '-qq'], { stdio: 'inherit' });
  execFileSync('apt-get', ['install', '-y', '-qq', 'kcat'], { stdio: 'inherit' });
  return 'kcat';
}

function buildGoProgram(folder: string): string {
  const program = join(CACHE, basename(folder));
  const cwd = fileURLToPath(new URL(folder, import.meta.url));
  execFileSync('go', ['build', '-buildvcs=false', '-o', program, '.'], { cwd, stdio: 'inherit' });
  return program;
}

function installPythonClient(): string {
  const python = join(CACHE, 'venv', 'bin', 'python');
  if (!existsSync(python)) execFileSync('python3', ['-m', 'venv', join(CACHE, 'venv')], { stdio: 'inherit' });
  const requirements = join(EXAMPLES, 'requirements.txt');
  execFileSync(python, ['-m', 'pip', 'install', '-q', '--disable-pip-version-check', '-r', requirements], {
    stdio: 'inherit',
  });
  return python;
}
