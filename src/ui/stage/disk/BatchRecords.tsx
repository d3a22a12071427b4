import { showFiles } from '../../../app/store/panels.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import type { OpenedBatch } from '../../../projection/disk/replica-disk-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { IconButton } from '../../components/IconButton.tsx';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { bottomOf } from '../../layout/geometry.ts';
import { useSubject } from '../shared/use-subject.ts';
import { hasOffset, storedTiles, type DiskScene } from './disk-scene.ts';

/** Lists the records of the batch that the user opened. It covers the band that does not show that batch. */
export function BatchRecords({ scene }: { readonly scene: DiskScene }) {
  const { store } = usePage().playground;
  const {
    disk: { batch: strings },
  } = usePanelStrings();
  const hasFiles = usePlayground(({ uiState }) => !uiState.isBareEmbed);
  const { frame, disk, host, partition } = scene;
  const subject = useSubject({ kind: 'batch', key: partition.key, host });
  const { opened } = disk;
  if (opened === null) return null;
  const tile = storedTiles(scene.segments).find((one) => hasOffset(one.tile, opened.offsets.from))?.tile;
  const [top, bottom] =
    tile?.cached === 'all' ? [frame.cacheTileY + frame.tileHeight + 8, frame.height] : [0, frame.diskTileY - 8];
  const go = (openBatch: number | null): void => setUiState(store, { openBatch });
  const close = (): void => {
    go(null);
    document.querySelector<HTMLElement>('.disk-list:has(.disk-batch)')?.focus();
  };
  return (
    <section
      className="disk-card batch-records"
      style={{
        left: frame.bar.x,
        width: frame.bar.width,
        maxHeight: bottom - top,
        minHeight: top === 0 ? 0 : bottomOf(frame.disk) - top,
        ...(top === 0 ? { bottom: frame.height - bottom } : { top }),
      }}
      aria-label={strings.title(opened.offsets)}
      data-subject={subject}
    >
      <header>
        <h3 aria-live="polite">{strings.title(opened.offsets)}</h3>
        {hasFiles ? (
          <button
            type="button"
            className="btn slim"
            onClick={() => showFiles(store, host, { path: opened.path, from: opened.position, picksFirstByte: true })}
          >
            <Icon name="search" size={12} />
            {strings.bytes}
          </button>
        ) : null}
        {(['previous', 'next'] as const).map((side) => (
          <button
            key={side}
            type="button"
            className="btn icon ghost"
            aria-label={strings[side]}
            title={strings[side]}
            aria-disabled={opened[side] === null}
            onClick={() => go(opened[side] ?? opened.offsets.from)}
          >
            <Icon name={side === 'previous' ? 'chevronLeft' : 'chevronRight'} size={13} />
          </button>
        ))}
        <IconButton icon="cross" className="ghost" label={strings.close} onPress={close} />
      </header>
      <p>
        {strings.summary(opened)} {opened.hasValidCrc ? null : <b className="bad">{strings.badCrc}</b>}
      </p>
      <RecordTable batch={opened} />
    </section>
  );
}

function RecordTable({ batch: { records, recordCount } }: { readonly batch: OpenedBatch }) {
  const { disk, stage } = usePanelStrings();
  const { messages } = stage;
  const { fields } = messages;
  return (
    <div className="record-table" tabIndex={0} role="group" aria-label={disk.batch.records}>
      <table>
        <thead>
          <tr>
            {[disk.batch.offset, fields.key, fields.value, disk.batch.size, fields.timestamp, fields.headers].map(
              (name) => (
                <th key={name}>{name}</th>
              ),
            )}
          </tr>
        </thead>
        <tbody>
          {records.map(({ offset, key, value, control, sizeBytes, timestampMs, headers }, i) => (
            <tr key={i}>
              <td>{offset}</td>
              <td>{key ?? <i>null</i>}</td>
              <td>{control === null ? (value ?? <i>{messages.tombstone}</i>) : <i>{messages.marker(control)}</i>}</td>
              <td>{sizeBytes} B</td>
              <td>{new Date(timestampMs).toJSON() ?? timestampMs}</td>
              <td>
                {headers.map((header) => `${header.key}=${header.value ?? 'null'}`).join(', ') || (
                  <i>{messages.noHeaders}</i>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {recordCount > records.length ? (
        <p>{records.length === 0 ? disk.batch.unreadable : disk.batch.more(recordCount - records.length)}</p>
      ) : null}
    </div>
  );
}
