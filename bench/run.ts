import { buildForNode, IN_NODE, measureInNode } from './built.ts';
import { measureLiveHost } from './live-host.ts';
import { tableOf, type Line } from './measure.ts';
import { measurePage, soakPage } from './page.ts';
import { measureStorageInBrowser } from './storage-in-browser.ts';

const USAGE = `npm run bench [-- --engine | --page | --log | --soak]
  --engine   only what runs in Node
  --page     only the page and its Workers in the browser
  --log      only the log and the disk that keeps it
  --soak     the page's memory over half an hour of real time; done only when asked for`;

function say(text: string): void {
  process.stdout.write(`${text}\n`);
}

async function main(options: readonly string[]): Promise<number> {
  const unknown = options.filter((option) => !['--engine', '--page', '--log', '--soak'].includes(option));
  if (unknown.length > 0) {
    say(`Unknown option ${unknown.join(' ')}\n${USAGE}`);
    return 2;
  }
  const lines: Line[] = [];
  const isAsked = (part: string): boolean => options.includes(part) || options.length === 0;
  if (isAsked('--engine')) {
    await buildForNode();
    for (const name of IN_NODE) lines.push(...measureInNode(name, say));
  }
  if (isAsked('--page')) lines.push(...(await measurePage(say)), ...(await measureLiveHost(say)));
  if (isAsked('--log')) {
    await buildForNode();
    for (const name of ['batches', 'crc']) lines.push(...measureInNode(name, say));
  }
  if (isAsked('--log')) lines.push(...(await measureStorageInBrowser(say)));
  if (options.includes('--soak')) lines.push(...(await soakPage(say)));
  say(`\n${tableOf(lines)}\n`);
  return 0;
}

process.exitCode = await main(process.argv.slice(2));
