import { summarizeRecord } from '../../../i18n/summarize-record.ts';
import type { RaftNodeView, RaftView, RecordGroup } from '../../../../projection/quorum/raft-view.ts';
import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import type { Rect } from '../../../layout/geometry.ts';
import { boxStyle } from '../../simple/box-style.ts';
import { ControlLinks } from '../parts/ControlButtons.tsx';
import { lookOf } from './log-window.ts';

export interface ChosenRecord {
  readonly nodeId: number;
  readonly offset: number;
}

interface RecordLineProps {
  readonly box: Rect;
  readonly raft: RaftView;
  readonly chosen: ChosenRecord | null;
}

/** Decodes the chosen record, or else the newest one that changes something. */
export function RecordLine({ box, raft, chosen }: RecordLineProps) {
  const { controllers, metadata } = usePanelStrings();
  // A lesson's record can have left the tanks' rows by the time that its paragraph is read.
  const isMarked = usePlayground(({ uiState }) => uiState.subjects?.[0]?.kind === 'metadataRecord');
  const found = chosenIn(raft, chosen) ?? newestIn(raft);
  if (found === null)
    return (
      <div className="control-card record-line" style={boxStyle(box)}>
        <p />
        <ControlLinks panel="metadata" />
      </div>
    );
  const { node, group, offset } = found;
  const { highWatermark, mine } = raft;
  const look = lookOf(node, offset + 1, highWatermark ?? -1);
  const otherCount = group.record.type === 'NoOpRecord' ? 0 : group.end - group.from - 1;
  const isMine = group.epoch === mine?.epoch && mine.from <= offset && offset < mine.end;
  const text = [
    `${summarizeRecord(metadata.records, group)}.`,
    otherCount > 0 ? controllers.line.others(otherCount) : '',
    look === 'unknown' ? '' : controllers.line[look],
  ].join(' ');
  return (
    <div
      className="control-card record-line"
      style={boxStyle(box)}
      data-subject={isMarked && offset === chosen?.offset ? '' : undefined}
    >
      <p title={text}>
        <span className={isMine ? 'message-cargo mine' : 'message-cargo'}>{offset}</span>
        <b className="mono">{group.record.type}</b>
        <span className="record-text">{text}</span>
      </p>
      <ControlLinks panel="metadata" />
    </div>
  );
}

interface Found {
  readonly node: RaftNodeView;
  readonly group: RecordGroup;
  readonly offset: number;
}

function chosenIn({ nodes }: RaftView, chosen: ChosenRecord | null): Found | null {
  const node = nodes.find(({ id }) => id === chosen?.nodeId);
  const group = node?.groups.find(({ from, end }) => chosen !== null && from <= chosen.offset && chosen.offset < end);
  if (node === undefined || group === undefined || chosen === null) return null;
  // NoOpRecords are all alike, and a row of them can be split by the high watermark.
  return { node, group, offset: group.record.type === 'NoOpRecord' ? chosen.offset : group.offset };
}

function newestIn({ nodes, newestId, change }: RaftView): Found | null {
  const node = nodes.find(({ id }) => id === newestId);
  const group = change?.group ?? node?.groups.findLast(({ record }) => record.type !== 'NoOpRecord');
  return node === undefined || group === undefined ? null : { node, group, offset: group.offset };
}
