import { spawn } from 'node:child_process';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The folder of the project. */
export const root = join(dirname(fileURLToPath(import.meta.url)), '..');

/**
 * Runs a program in the project folder and returns its exit status, or 1 if it could not be started.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {{ env?: Record<string, string>, shell?: boolean, output?: Buffer[] }} [options] `output` collects the output
 * instead of printing it.
 * @returns {Promise<number>}
 */
export function run(command, args, options = {}) {
  return new Promise((resolve) => {
    const { output, env, shell = false } = options;
    const child = spawn(command, args, {
      cwd: root,
      stdio: output === undefined ? 'inherit' : ['ignore', 'pipe', 'pipe'],
      env: { ...process.env, ...env },
      shell,
    });
    for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk) => output?.push(chunk));
    child.on('error', (error) => {
      console.error(`${command}: ${error.message}`);
      resolve(1);
    });
    // A server must end with the script that started it.
    const forward = () => child.kill('SIGTERM');
    process.once('SIGTERM', forward);
    child.on(output === undefined ? 'exit' : 'close', (code) => {
      if (!process.listeners('SIGTERM').includes(forward)) process.exit(143);
      process.off('SIGTERM', forward);
      resolve(code ?? 1);
    });
  });
}

/**
 * Runs a JavaScript file of an installed package with this Node, which needs no shell on any system.
 * @param {string} file Path inside node_modules.
 * @param {readonly string[]} args
 * @param {{ env?: Record<string, string>, output?: Buffer[] }} [options]
 */
export function runPackage(file, args, options = {}) {
  return run(process.execPath, [join(root, 'node_modules', file), ...args], options);
}

export const programs = {
  tsx: 'tsx/dist/cli.mjs',
  tsc: 'typescript/bin/tsc',
  vite: 'vite/bin/vite.js',
  vitest: 'vitest/vitest.mjs',
  knip: 'knip/bin/knip.js',
  oxlint: 'oxlint/bin/oxlint',
  oxfmt: 'oxfmt/bin/oxfmt',
  playwright: '@playwright/test/cli.js',
  depcruise: 'dependency-cruiser/bin/dependency-cruiser.mjs',
};

/**
 * Writes the generated code of protocol and configs.
 * @param {{ output?: Buffer[] }} [options]
 */
export function generate(options = {}) {
  return runPackage(programs.tsx, ['src/engine/protocol/generate/generate.ts'], options);
}

/**
 * Runs a set-up step without output. If it fails, this prints its output and exits.
 * @param {(options: { output: Buffer[] }) => Promise<number>} step
 */
export async function quietly(step) {
  /** @type {Buffer[]} */
  const output = [];
  const status = await step({ output });
  if (status === 0) return;
  process.stderr.write(Buffer.concat(output));
  process.exit(status);
}
