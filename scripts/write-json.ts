import { writeFileSync } from 'node:fs';
import { format } from 'oxfmt';
import settings from '../.oxfmtrc.json' with { type: 'json' };

/** Writes a generated JSON file as `npm run format` would leave it. */
export async function writeJson(path: string, json: string): Promise<void> {
  writeFileSync(path, (await format(path, json, { printWidth: settings.printWidth })).code);
}
