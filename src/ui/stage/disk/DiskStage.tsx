import { memo, useEffect, useMemo, useRef } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { setUiState } from '../../../app/store/playground-store.ts';
import { focusPartition, isFigure } from '../../../app/store/selectors.ts';
import { shownDisk } from '../../../app/store/shown-disk.ts';
import { brokerHost } from '../../../engine/metadata/hosts.ts';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { useSize } from '../../interactions/use-size.ts';
import type { DrawingProps } from '../shared/drawing-props.ts';
import { Bands } from './Bands.tsx';
import { BatchRecords } from './BatchRecords.tsx';
import { Batches } from './Batches.tsx';
import { BrokerBar } from './BrokerBar.tsx';
import { Checkpoints } from './Checkpoints.tsx';
import { diskFrame, placeSegments, type DiskFrame } from './disk-frame.ts';
import type { DiskScene } from './disk-scene.ts';
import { DiskTools } from './DiskTools.tsx';
import { forgetOutdatedChoices } from './forget-choices.ts';
import { IndexEntries } from './IndexEntries.tsx';
import { LogMarks } from './LogMarks.tsx';
import { Requests } from './Requests.tsx';
import { Segments } from './Segments.tsx';
import { SubjectMark } from '../shared/SubjectMark.tsx';
import { Transfers } from './Transfers.tsx';
import '../../theme/close-ups.css';
import '../../theme/disk-stage.css';

/** From this width on, the tiles have room for larger text. */
const LARGE_WIDTH = 1700;

/** Draws one replica's segments across the page cache and the disk of its broker, with the checkpoint files. */
export const DiskStage = memo(function DiskStage({ isEmbedded, subject }: DrawingProps) {
  const { store } = usePage().playground;
  const strings = usePanelStrings().disk;
  const area = useRef<HTMLDivElement>(null);
  const size = useSize(area);
  // A figure has no checkpoint files.
  const hasFooter = !usePlayground(isFigure);
  const frame = useMemo(() => size && diskFrame(size, isEmbedded, { hasFooter }), [size, isEmbedded, hasFooter]);
  const columnCount = frame?.columnCount;
  useEffect(
    () => (columnCount === undefined ? undefined : setUiState(store, { diskColumnCount: columnCount })),
    [store, columnCount],
  );
  useEffect(() => forgetOutdatedChoices(store), [store]);
  return (
    <section className="disk-stage" aria-label={strings.label} data-drawing>
      <div className="disk-subject">{subject}</div>
      <div ref={area} className="disk-area">
        {frame === null ? null : <Scene frame={frame} />}
      </div>
    </section>
  );
});

function Scene({ frame }: { readonly frame: DiskFrame }) {
  const disk = usePlayground(shownDisk);
  const partition = usePlayground(
    useShallow((state) => {
      const row = focusPartition(state);
      return row && { key: row.key, topic: row.topic, partition: row.partition };
    }),
  );
  const scene = useMemo(
    (): DiskScene | null =>
      disk && partition && { frame, disk, partition, host: brokerHost(disk.brokerId), ...placeSegments(frame, disk) },
    [frame, disk, partition],
  );
  if (scene === null) return null;
  const hasFooter = frame.form === 'wide';
  return (
    <div
      className={`disk-scene on-${frame.form}${frame.width >= LARGE_WIDTH ? ' large' : ''}`}
      style={{ height: frame.height }}
      data-replica={`${scene.disk.key} ${scene.disk.brokerId}`}
    >
      <BrokerBar scene={scene}>{hasFooter ? null : <DiskTools scene={scene} />}</BrokerBar>
      <Bands scene={scene} />
      <Segments scene={scene} />
      <Batches scene={scene} />
      <div className="sparse-index">
        <IndexEntries scene={scene} />
      </div>
      <Transfers scene={scene} />
      <LogMarks scene={scene} />
      <Requests scene={scene} />
      <BatchRecords scene={scene} />
      {hasFooter ? <DiskTools scene={scene} /> : null}
      <Checkpoints scene={scene} />
      <SubjectMark scene={scene} />
    </div>
  );
}
