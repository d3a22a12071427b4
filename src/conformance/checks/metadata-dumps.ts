import { runDumpLog } from '../../kafka-tools/dump-log/dump-log.ts';
import { parseDumpOptions } from '../../kafka-tools/dump-log/dump-options.ts';
import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import { BadInput, firstDifference, runCheck, type Checker, type GoldenFile, type Report } from '../checker.ts';

const DUMP = /^(.*\/)?([^/]+\.(?:log|checkpoint))\.dump\.txt$/;

/** Runs `dump-log --cluster-metadata-decoder` on a metadata log or snapshot, and compares each line with Kafka's. */
export const metadataDumpChecker: Checker = {
  knows: (path) => DUMP.test(path),
  check(file, report) {
    compareDump(file, { decoder: '--cluster-metadata-decoder', bytesOf: dumpedBytes }, report);
  },
};

/** Compares each line of a recorded dump with ours. */
export function compareDump(
  file: GoldenFile,
  { decoder, bytesOf }: { readonly decoder: string; readonly bytesOf: (file: GoldenFile) => Uint8Array },
  report: Report,
): void {
  const expected = new TextDecoder().decode(file.bytes).replace(/\n$/, '').split('\n');
  const dumped = /^Dumping (.+)$/.exec(expected[0] ?? '')?.[1];
  if (dumped === undefined) throw new BadInput('the first line must be "Dumping" and a file name');
  const skipsMetadata = !expected.some((line) => line.startsWith('| offset: '));
  const options = parseDumpOptions([dumped, decoder, ...(skipsMetadata ? ['--skip-record-metadata'] : [])]);
  const bytes = bytesOf(file);
  const found: string[] = [];
  const print = (line: string): void => void found.push(line);
  runDumpLog(options, { out: print, err: print }, codecs, {
    check: () => undefined,
    read: () => bytes,
    resolve: (path) => path,
  });
  for (const [i, line] of expected.slice(0, found.length).entries())
    runCheck(report, `line ${i + 1}`, () => differenceInLine(line, found[i] ?? ''));
  runCheck(report, 'end', () => firstDifference([['lines', expected.length, found.length]]));
}

/** Returns the file after which the dump is named. It is in the dump's folder or below it. */
function dumpedBytes(file: GoldenFile): Uint8Array {
  const [, folder = '', name = ''] = DUMP.exec(file.path) ?? [];
  const path = file.paths.find((one) => one.startsWith(folder) && `/${one}`.endsWith(`/${name}`));
  const bytes = path === undefined ? null : file.other(path);
  if (bytes === null) throw new BadInput(`${name}, which this dump describes, is missing`);
  return bytes;
}

/** Shows two long lines from shortly before their first difference. */
function differenceInLine(expected: string, found: string): string | null {
  let at = 0;
  while (at < expected.length && expected[at] === found[at]) at += 1;
  const from = Math.max(0, at - 40);
  return firstDifference([[`from column ${from + 1}`, expected.slice(from), found.slice(from)]]);
}
