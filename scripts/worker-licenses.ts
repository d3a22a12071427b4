import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

const LICENSE_FILES = { gifenc: 'LICENSE.md', idb: 'LICENSE' };

/** Adds the libraries that only Workers import to the list of licences, because Vite leaves them out. */
export function workerLicenses(): Plugin {
  return {
    name: 'worker-licenses',
    writeBundle({ dir = 'dist' }) {
      for (const [name, file] of Object.entries(LICENSE_FILES)) {
        const text = readFileSync(new URL(`../node_modules/${name}/${file}`, import.meta.url), 'utf8');
        appendFileSync(join(dir, 'third-party-licenses.md'), `\n## ${name}\n\n${text}`);
      }
    },
  };
}
