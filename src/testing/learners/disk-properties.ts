import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { PAGE_BYTES } from '../../engine/machine/page-ranges.ts';
import { DiskOracle, type DumpedBatch } from './disk-oracle.ts';
import { DISK_STATEMENTS } from './disk-statements.ts';
import type { Oracle } from './oracle.ts';
import { check, checkStatements } from './properties.ts';
import type { Screen } from './screen.ts';
import { numbersIn } from './statements.ts';

/** Compares the drawing of Disk with `kafka-dump-log` and the files. */
export function checkDisk(container: HTMLElement, screen: Screen, oracle: Oracle): void {
  const scene = container.querySelector('.disk-scene');
  const [key = '', id] = scene?.getAttribute('data-replica')?.split(' ') ?? [];
  check(scene !== null || screen.level !== 'disk' || screen.key === null, 'the disk is drawn', screen.text);
  if (scene === null) return;
  const files = new DiskOracle(oracle, key, Number(id));
  checkSegments(scene, files);
  checkTiles(scene, files);
  checkCheckpoints(scene, files);
  checkOpenBatch(scene, files);
  checkStatements(DISK_STATEMENTS, screen.text, files);
}

function all(parent: Element, selector: string): Element[] {
  return [...parent.querySelectorAll(selector)];
}

/** Returns the positive numbers in an element's text, which may have separators of thousands. */
function numbersOf(element: Element | null): number[] {
  return numbersIn(element?.textContent.replaceAll(/(?<=\d),(?=\d{3})/g, '') ?? '');
}

function checkSegments(scene: Element, files: DiskOracle): void {
  const drawn = all(scene, '.disk-segment:is(.active, .closed)');
  for (const segment of drawn) {
    const name = segment.querySelector('.segment-name')?.textContent ?? '';
    const path = files.segments.find((one) => one.endsWith(`/${name}`));
    check(path !== undefined, 'a drawn segment is a file', name);
    const isActive = segment.classList.contains('active');
    check(isActive === (path === files.segments.at(-1)), 'the last segment is the active one', name);
    const [, size] = /^(?:Active|Closed) · ([\d,]+) (?:B|of)/.exec(segment.querySelector('p')?.textContent ?? '') ?? [];
    if (size !== undefined)
      check(Number(size.replaceAll(',', '')) === files.sizeOf(path), 'a segment has the size of its file', name);
  }
  const hiddenCount = all(scene, '.hidden-segments b').reduce((sum, one) => sum + (numbersOf(one)[0] ?? 0), 0);
  if (scene.querySelector('.batch-tile.struck, .disk-segment:is(.removed, .replaced)') === null)
    check(drawn.length + hiddenCount === files.segments.length, 'every segment is drawn or counted', `${hiddenCount}`);
  for (const entry of all(scene, '.index-entry[data-segment]')) {
    const [offset, ...rest] = numbersOf(entry.querySelector(':scope > span:last-child > span'));
    const position = numbersOf(entry.querySelector(':scope > span:last-child > span:last-child'))[0];
    const entries = files.indexEntries(entry.getAttribute('data-segment') ?? '');
    const isStart = entry.textContent.includes('No entry');
    const isReal = isStart
      ? !entries.some((one) => one.position > 0 && one.offset <= (offset ?? 0))
      : entries.some((one) => one.offset === offset && one.position === position) &&
        !entries.some((one) => one.offset > (offset ?? 0) && one.offset <= (rest[0] ?? -1));
    check(
      isReal || files.hasFlippedBit,
      'an index entry is in the index file, and a lookup takes the last',
      entry.textContent,
    );
  }
}

function checkTiles(scene: Element, files: DiskOracle): void {
  const { oracle, key, brokerId } = files;
  const logs = oracle.logs(key);
  const survivors = { 'on the device': files.durableBatches(), 'after a power cut': files.batchesAfterPowerCut() };
  const covered = new Map<string, number>();
  for (const tile of all(scene, '.disk-batch')) {
    const path = tile.getAttribute('data-segment');
    const [cached, stored] = ['cache', 'disk'].map((place) => tile.querySelector(`[data-place=${place}]:not(.hole)`));
    const face = stored ?? cached;
    const [first, last = first] = numbersOf(face?.querySelector('.batch-offsets') ?? null);
    const detail = `${path} ${tile.textContent}`;
    if (path === null || face === null || face === undefined || !tile.hasAttribute('data-offset')) continue;
    const batches = files.batches.filter(
      (one) => one.path === path && one.first >= (first ?? 0) && one.last <= (last ?? 0),
    );
    if (face.classList.contains('struck') || face.classList.contains('damaged') || files.hasFlippedBit) {
      const isCorrupt = face.textContent.includes('corrupt');
      check(
        isCorrupt || batches.every(({ isValid }) => isValid) || face.classList.contains('struck'),
        'a bad checksum is drawn',
        detail,
      );
      covered.set(path, NaN);
      continue;
    }
    const count = numbersOf(face.querySelector('.batch-word.wraps'))[0] ?? 1;
    const isWhole = batches.length === count && batches[0]?.first === first && batches.at(-1)?.last === last;
    check(
      isWhole && batches.every(({ isValid }) => isValid),
      'a tile is the batches that kafka-dump-log prints',
      detail,
    );
    covered.set(path, (covered.get(path) ?? 0) + count);
    for (const [when, left] of Object.entries(survivors)) {
      const survives = batches.every((batch) =>
        left.some((one) => one.first === batch.first && one.last >= batch.last),
      );
      check(
        stored === null || survives,
        'what is drawn on the disk survives a power cut',
        `${detail} is missing ${when}`,
      );
    }
    if (stored === null)
      check(
        batches.some((batch) => !isDurable(files, batch)),
        'a hole is not on the disk',
        detail,
      );
    if (stored !== null && tile.querySelector('[data-place=cache]:is(.hole, .partly)') === null)
      check(
        batches.every((batch) => isCold(files, batch) === (cached === null)),
        'the page cache has what was read or written',
        detail,
      );
    const committed = batches.map((batch) => logs.isCommitted(brokerId, batch.last));
    if (!key.startsWith('__') && face.matches('.committed, .dry'))
      check(
        committed.every((is) => is === face.classList.contains('committed')),
        'only committed batches are blue',
        detail,
      );
  }
  for (const [path, count] of covered)
    check(
      Number.isNaN(count) || count === files.batches.filter((one) => one.path === path).length,
      'every batch is drawn',
      path,
    );
}

function isDurable(files: DiskOracle, { path, position, size }: DumpedBatch): boolean {
  const [cached, stored] = [mapGet(files.disk.cache, path), mapGet(files.disk.device, path)];
  return cached?.generation === stored?.generation && position + size <= (stored?.dataEnd ?? 0);
}

function isCold({ disk }: DiskOracle, { path, position }: DumpedBatch): boolean {
  const page = Math.floor(position / PAGE_BYTES);
  return (mapGet(disk.coldPages.ranges, path) ?? []).some(({ from, to }) => from <= page && page < to);
}

function checkCheckpoints(scene: Element, files: DiskOracle): void {
  const folder = files.segments[0]?.replace(/[^/]+$/, '') ?? '';
  for (const card of all(scene, '.checkpoint')) {
    const name = card.querySelector('h4, span')?.textContent ?? '';
    const isOfLog = name === 'leader-epoch-checkpoint';
    const [version, count, ...entries] = files
      .text(isOfLog ? folder + name : folder.replace(/[^/]+\/$/, '') + name)
      .split('\n')
      .slice(0, -1);
    const own = entries
      .filter((line) => isOfLog || line.startsWith(`${files.key.replace(/-(\d+)$/, ' $1')} `))
      .slice(-3);
    const drawn = all(card, 'dt:not(.sr-only), code').map((line) => line.textContent);
    const expected =
      card.localName === 'button'
        ? [own.at(-1) ?? 'no line yet']
        : [version, count, ...own].flatMap((line) => line ?? []);
    check(drawn.join('|') === expected.join('|'), 'a checkpoint shows its real lines', `${name}: ${drawn.join('|')}`);
  }
}

function checkOpenBatch(scene: Element, files: DiskOracle): void {
  const panel = scene.querySelector('.batch-records');
  if (panel === null || files.hasFlippedBit) return;
  const batch = files.batches.find(({ first }) => first === numbersOf(panel.querySelector('h3'))[0]);
  const rows = all(panel, 'tbody tr').map((row) => all(row, 'td').map((cell) => cell.textContent));
  check(batch?.records.length === rows.length, 'an open batch lists its records', panel.textContent);
  const bytes = rows.reduce((sum, row) => sum + (numbersIn(row[3] ?? '')[0] ?? 0), 61);
  const isExplained = panel.textContent.includes('the sizes below are before compression');
  check(
    batch.isCompressed ? isExplained : bytes === batch.size && !isExplained,
    'the records and the header add up to the batch',
    `${bytes} of ${batch.size}`,
  );
  for (const [i, [offset, key, value, , timestamp = '']] of rows.entries()) {
    const line = batch.records[i] ?? '';
    const isText = !files.key.startsWith('__') && !line.includes('endTxnMarker') && key !== 'null';
    const isSame =
      line.includes(`offset: ${offset} `) &&
      line.includes(`Time: ${Date.parse(timestamp)} `) &&
      (!isText || line.includes(`key: ${key} payload: ${value?.replace(/…$/, '')}`));
    check(isSame, 'a record is as kafka-dump-log prints it', `${rows[i]?.join('|')} but ${line}`);
  }
}
