import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { withLauncher } from './launcher.ts';
import { difference, type Checks } from './report.ts';

/** Recorded from a real Kafka: the output of its znode encoders, and all znodes after each of a few steps. */
const TEXTS = goldenPath('texts.txt');
const TREES = goldenPath('trees.txt');

function goldenPath(name: string): string {
  return fileURLToPath(new URL(`../goldens/znodes/${name}`, import.meta.url));
}

/** Compares the recorded znodes with those of a freshly started real Kafka. With `records`, it re-records them. */
export async function checkZnodes(
  site: { readonly folder: string; readonly records: boolean },
  checks: Checks,
): Promise<void> {
  const compare = (title: string, path: string, text: string): void => {
    if (site.records) writeFileSync(path, text);
    checks.check(title, difference(text, readFileSync(path, 'utf8')));
  };
  await withLauncher('3.9', site.folder, async (kafka) => {
    const run = (program: string, ...args: readonly string[]): Promise<string> =>
      kafka.runJava(['-Dorg.slf4j.simpleLogger.defaultLogLevel=error', join(import.meta.dirname, program), ...args]);
    compare('the recorded texts of znodes are what its encoders write', TEXTS, await run('ZnodeTexts.java'));
    const node = await kafka.prepareSingleNode(['broker.rack=r1']);
    await kafka.start(node);
    const trees = await run('ZnodeTrees.java', `127.0.0.1:${node.controlPort}`, `127.0.0.1:${node.port}`);
    compare('the recorded znodes are those of a cluster that starts on nothing', TREES, trees);
  });
}
