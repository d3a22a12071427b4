import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { drawOpening } from '../app/opening/draw-opening.ts';

/** Writes `opening/generated/opening-picture.ts` of the scenarios: what a first visit shows while the engine still starts. Run before the page is built. */
const target = join(dirname(fileURLToPath(import.meta.url)), '../app/opening/generated/opening-picture.ts');
mkdirSync(dirname(target), { recursive: true });
writeFileSync(
  target,
  `import type { ViewDelta } from '../../../../projection/view.ts';\n\n/** Written by \`write-opening.ts\`. */\nexport const openingPicture: ViewDelta = ${JSON.stringify(await drawOpening())};\n`,
);
