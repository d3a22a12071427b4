import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { shownDisk } from '../../app/store/shown-disk.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { committedOffsetOf } from '../../projection/committed.ts';
import type { Removal, ReplicaDiskView } from '../../projection/disk/replica-disk-view.ts';
import { brokerById, replicaOn } from '../../projection/lookup.ts';
import type { ReportSubject } from '../../projection/story/narration/report-subject.ts';
import {
  RECENT_US,
  type NarrationInput,
  type Report,
  type ReportText,
} from '../../projection/story/narration/report.ts';
import type { BrokerView, View } from '../../projection/view.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { chooseReport, type CloseUpReport } from './close-up-report.ts';

type Strings = PanelDictionary['diskReports'];

interface DiskReport extends Omit<CloseUpReport, 'about'> {
  readonly kinds: readonly ReportSubject['kind'][];
}

interface Context {
  readonly disk: ReplicaDiskView;
  readonly broker: BrokerView;
  readonly view: View;
  readonly strings: Strings;
}

/** Returns what the narrator says on Disk, given what it would say on Replicas. */
export function diskReport(state: PlaygroundState, input: NarrationInput, ofCluster: Report, strings: Strings): Report {
  const { view } = state;
  const disk = shownDisk(state);
  const broker = brokerById(view, disk?.brokerId ?? null);
  if (disk === null || broker === undefined || disk.folder === null) return ofCluster;
  const context = { disk, broker, view, strings };
  // Tiny segments can stop a follower for good, which matters more than another write.
  const hasStoppedFollower = view.brokers.some((one) => replicaOn(one, disk.key)?.hasStoppedFetching === true);
  const reports = [...downReports(context), ...changeReports(context), ...stateReports(context)]
    .filter(({ rank }) => rank === 'event' || !hasStoppedFollower || ofCluster.headline === '')
    .map(({ kinds, ...report }) => ({
      ...report,
      about: kinds.map((kind) => ({ kind, key: disk.key, host: brokerHost(disk.brokerId) })),
    }));
  return chooseReport(state, input, ofCluster, reports);
}

function downReports({ disk, broker, view, strings }: Context): readonly DiskReport[] {
  const { brokerId, process, processSinceUs: atUs } = broker;
  const { removal, write } = disk.changes;
  // Once the user has done something else, that has the headline.
  const rank = (view.commands.action?.atUs ?? 0) <= atUs ? 'event' : 'routine';
  const kinds = ['machine', 'pageCache', 'unflushed', 'disk', 'replica'] as const;
  const isWrittenBack = disk.dirty !== null && !hasFailedDisk(broker);
  if (process === 'killed') return [{ ...strings.killed(brokerId, isWrittenBack), atUs, rank, kinds }];
  if (process !== 'off') return [];
  const lost = removal?.cause === 'powerCut' ? removal.offsets : null;
  const text = lost !== null ? strings.lost(brokerId, lost) : strings.off(brokerId, write?.by === 'powerCut');
  return [{ ...text, atUs, rank, kinds }];
}

function hasFailedDisk({ disk }: BrokerView): boolean {
  return (disk.faults?.failedDirs.length ?? 0) > 0;
}

/** Returns the reports on recent changes, the most important first. */
function changeReports(context: Context): readonly DiskReport[] {
  const { disk, view, strings } = context;
  const { lookup, removal, roll, write } = disk.changes;
  const { action } = view.commands;
  const isAwaited = action?.commands[0]?.type === 'alterConfig' && view.nowUs < action.atUs + RECENT_US;
  // With a small page cache, write-back never stops and a replay waits in every Fetch, so neither is an event.
  const isWrittenBack = write?.by === 'writeBack' && disk.pageCache === undefined;
  const isOneOfMany = disk.pageCache?.isFull === true && !view.admins.some(({ host }) => host === lookup?.client);
  const events = [...startReports(context), ...(removal === undefined ? [] : removalReports(context, removal))];
  return [
    // A lookup stays, although retention or the cleaner goes on.
    ...reportOn(isOneOfMany ? undefined : lookup, strings.lookup, 'event', ['segment', 'index', 'record']),
    ...events.sort((a, b) => b.atUs - a.atUs),
    ...reportOn(roll, ({ baseOffset }) => strings.rolled(baseOffset), isAwaited ? 'event' : 'routine', ['segment']),
    ...evictionReports(context),
    ...reportOn(isWrittenBack ? write : undefined, () => strings.writtenBack, 'routine', ['disk', 'pageCache']),
  ];
}

function evictionReports({ disk, broker, strings }: Context): readonly DiskReport[] {
  const { pageCache, changes, segments, brokerId } = disk;
  const hasColdTile = segments.some(({ tiles }) => tiles.some(({ cached }) => cached !== 'all'));
  if (pageCache?.isFull !== true || broker.process !== 'running') return [];
  const kinds = ['pageCache', 'disk'] as const;
  if (changes.load !== undefined) return reportOn(changes.load, () => strings.readFromDisk(brokerId), 'routine', kinds);
  return hasColdTile ? [{ ...strings.evicting, atUs: 0, rank: 'routine', kinds }] : [];
}

function reportOn<Change extends { readonly atUs: number }>(
  change: Change | undefined,
  describe: (change: Change) => ReportText,
  rank: DiskReport['rank'],
  kinds: DiskReport['kinds'],
): readonly DiskReport[] {
  return change === undefined ? [] : [{ ...describe(change), atUs: change.atUs, rank, kinds }];
}

/** A broker reads its high watermark so soon after a recovery that one report covers both. */
function startReports({ disk: { brokerId, changes }, strings }: Context): readonly DiskReport[] {
  const { recovery, restore } = changes;
  const fromOffset = recovery?.segments[0];
  // A log that now ends below the saved high watermark starts with another one.
  const checkpointed =
    restore !== undefined && restore.highWatermark === restore.checkpointed ? restore.checkpointed : null;
  const recovered =
    recovery === undefined || fromOffset === undefined
      ? undefined
      : {
          ...strings.recovered(brokerId, fromOffset, recovery.discardedBytes, checkpointed),
          atUs: restore?.atUs ?? recovery.atUs,
        };
  return [
    ...reportOn(recovered, (text) => text, 'event', ['recoveryPointCheckpoint', 'disk']),
    ...reportOn(restore, (one) => strings.restored(brokerId, one.checkpointed, one.highWatermark), 'event', [
      'highWatermarkCheckpoint',
      'ownHighWatermark',
    ]),
  ];
}

function removalReports({ disk, broker, strings }: Context, removal: Removal): readonly DiskReport[] {
  const { cause, offsets, segmentCount, isStruck, atUs } = removal;
  if (cause === 'powerCut' || cause === 'recovery' || offsets === null) return [];
  const startOffset = replicaOn(broker, disk.key)?.logStartOffset ?? offsets.end;
  const text =
    cause === 'truncation'
      ? strings.truncated(disk.brokerId, offsets.from)
      : cause === 'logReset'
        ? strings.logReset(disk.brokerId, startOffset)
        : cause === 'compaction'
          ? strings[isStruck ? 'cleaning' : 'cleaned']
          : strings.deleted(cause, segmentCount, startOffset);
  const kinds =
    cause === 'truncation' ? (['replica', 'leaderEpochCheckpoint'] as const) : (['segment', 'partition'] as const);
  return [{ ...text, atUs, rank: 'event', kinds }];
}

function stateReports({ disk, broker, strings }: Context): readonly DiskReport[] {
  const state = (text: ReportText, ...kinds: DiskReport['kinds']): DiskReport => ({
    ...text,
    atUs: 0,
    rank: 'routine',
    kinds,
  });
  const replica = replicaOn(broker, disk.key);
  const tiles = disk.segments.flatMap((segment) => segment.tiles);
  const corrupt = tiles.find(({ damage, removed }) => damage === 'corrupt' && removed === 'none');
  const { dirty } = disk;
  const committedEnd = Math.min(dirty?.end ?? 0, replica === undefined ? 0 : committedOffsetOf(replica));
  const stored =
    dirty === null
      ? state(strings[tiles.length === 0 && disk.segmentCount === 1 ? 'empty' : 'allOnDisk'], 'disk')
      : committedEnd > dirty.from
        ? state(strings.committedButDirty(dirty.from), 'unflushed', 'pageCache')
        : state(strings.appended, 'unflushed', 'pageCache');
  return [
    ...(corrupt === undefined ? [] : [state(strings.corrupt, 'disk')]),
    // The contents of a failed disk are unreliable.
    ...(hasFailedDisk(broker) ? [] : [stored]),
    // These are shown only beside a lesson's paragraph that is about them.
    state(strings.segmentCount(disk.segmentCount), 'segment'),
    ...(disk.opened === null ? [] : [state(strings.recordCount(disk.opened.recordCount), 'batch')]),
  ];
}
