import { buildForNode, IN_NODE, measureInNode } from './node-runner.ts';
import { measureLiveHost } from './live-host.ts';
import { tableOf, type Measurement } from './measure.ts';
import { measurePage, soakPage, measureFirstScreen } from './page.ts';
import { compareServers, soakServer, compareShareGroups } from './serve.ts';
import { measureStorageInBrowser } from './storage-in-browser.ts';
import { measureGif } from './gif.ts';
import { measureTeaching } from './teaching.ts';
import { measureDrill } from './drill.ts';
import { churnTopics } from './topic-churn.ts';
import { measureAgainst } from './against-commit.ts';
import { measureOnCall } from './on-call.ts';
import { measureUnderLoad } from './under-load.ts';
import { measureDownload } from './download.ts';

const USAGE = `npm run bench [-- --engine | --page | --log | --soak | --first-screen | --under-load | --teaching | --gif | --on-call | --drill | --serve | --serve-soak | --serve-topics | --share | --against=COMMIT | --download=COMMIT]
  --engine   only what runs in Node
  --page     only the page and its Workers in the browser
  --log      only the log and the disk that keeps it
  --first-screen  only the load time and frames of a first visit, and the frames of the Partitions level
  --under-load  the page's CPU time, pace, frames and memory in runs with hardware; done only when asked for
  --gif       exporting a ten-second failover as a GIF; done only when asked for
  --teaching  an edit in the Script panel, verifying 100 results, and a code check; done only when asked for
  --on-call  opening each on-call cause, and Wait 1 min; done only when asked for
  --drill    highwater drill with 100 and 1,000 partitions; done only when asked for
  --soak     the page's memory over half an hour of real time; done only when asked for
  --serve    highwater serve beside Kafka and kfake; done only when asked for
  --share    the Java share consumer with Highwater and with Kafka; done only when asked for
  --against=COMMIT  the engine's speed relative to an earlier commit
  --download=COMMIT  a first visit over a slow link, beside that of an earlier commit
  --serve-soak  the memory of highwater serve over ten minutes; done only when asked for
  --serve-topics  its memory over 20 rounds of creating and deleting topics; done only when asked for`;

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

async function main(options: readonly string[]): Promise<number> {
  const unknown = options.filter(
    (option) =>
      ![
        '--engine',
        '--page',
        '--log',
        '--soak',
        '--first-screen',
        '--under-load',
        '--teaching',
        '--gif',
        '--on-call',
        '--drill',
        '--serve',
        '--serve-soak',
        '--serve-topics',
        '--share',
      ].includes(option) && !/^--(against|download)=\w/.test(option),
  );
  if (unknown.length > 0) {
    print(`Unknown option ${unknown.join(' ')}\n${USAGE}`);
    return 2;
  }
  const lines: Measurement[] = [];
  const isSelected = (part: string): boolean => options.includes(part) || options.length === 0;
  if (isSelected('--engine')) {
    await buildForNode();
    for (const name of IN_NODE) lines.push(...measureInNode(name, print));
  }
  if (isSelected('--page')) lines.push(...(await measurePage(print)), ...(await measureLiveHost(print)));
  if (isSelected('--log')) {
    await buildForNode();
    for (const name of ['batches', 'crc']) lines.push(...measureInNode(name, print));
  }
  if (isSelected('--log')) lines.push(...(await measureStorageInBrowser(print)));
  if (options.includes('--first-screen')) lines.push(...(await measureFirstScreen()));
  if (options.includes('--under-load')) {
    await buildForNode();
    lines.push(...measureInNode('loaded-history', print), ...measureInNode('chart-delay', print));
    lines.push(...(await measureUnderLoad()));
  }
  if (options.includes('--gif')) lines.push(...(await measureGif()));
  if (options.includes('--teaching')) lines.push(...(await measureTeaching()));
  if (options.includes('--on-call')) lines.push(...(await measureOnCall()));
  if (options.includes('--drill')) lines.push(...measureDrill());
  if (options.includes('--soak')) lines.push(...(await soakPage(print)));
  if (options.includes('--serve')) lines.push(...(await compareServers(print)));
  if (options.includes('--serve-soak')) lines.push(...(await soakServer(print)));
  if (options.includes('--serve-topics'))
    lines.push(...(await churnTopics('kraft')), ...(await churnTopics('zookeeper')));
  if (options.includes('--share')) lines.push(...(await compareShareGroups()));
  const commit = options.find((option) => option.startsWith('--against='))?.split('=')[1];
  if (commit !== undefined) lines.push(...(await measureAgainst(commit)));
  const baseline = options.find((option) => option.startsWith('--download='))?.split('=')[1];
  if (baseline !== undefined) lines.push(...(await measureDownload(baseline)));
  print(`\n${tableOf(lines)}\n`);
  return 0;
}

process.exitCode = await main(process.argv.slice(2));
