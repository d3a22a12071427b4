import { brokerByHost } from '../../../app/store/selectors.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { useSubject } from '../shared/use-subject.ts';
import { boxStyle } from '../simple/box-style.ts';
import type { DiskScene } from './disk-scene.ts';

/** The two places in which a machine keeps a file's bytes. */
export function Bands({ scene: { frame, partition, host, disk, segments } }: { readonly scene: DiskScene }) {
  const strings = usePanelStrings().disk;
  const { key } = partition;
  const isOff = usePlayground(({ view }) => brokerByHost(view, host)?.process === 'off');
  const cacheSubject = useSubject({ kind: 'pageCache', key, host });
  const diskSubject = useSubject({ kind: 'disk', key, host });
  const indexSubject = useSubject({ kind: 'index', key, host });
  // What survives a failure could be the answer to a lesson's prediction.
  const isPredicting = usePlayground(({ uiState }) => uiState.lesson !== null && uiState.commandsRejected !== null);
  const { pageCache } = disk;
  const cacheNote =
    pageCache === undefined
      ? strings.cache[isPredicting ? 'plain' : 'note']
      : strings.cache[pageCache.isFull ? 'full' : 'limited'](
          `${(pageCache.limitBytes / 1000).toLocaleString('en')} kB`,
        );
  const gutter = { left: frame.cache.x + 10, width: frame.files.x - frame.cache.x - 14 };
  return (
    <>
      <div
        className={isOff ? 'disk-card disk-band gone' : 'disk-card disk-band'}
        style={boxStyle(frame.cache)}
        data-subject={cacheSubject}
      >
        <h3>
          <Icon name="memory" size={16} />
          {strings.cache.name}
        </h3>
        <p style={frame.form === 'phone' ? undefined : { width: gutter.width }}>{cacheNote}</p>
      </div>
      <div className="disk-card disk-band" style={boxStyle(frame.disk)} data-subject={diskSubject}>
        <h3>
          <Icon name="database" size={16} />
          {strings.device.name}
        </h3>
        <p style={frame.form === 'phone' ? undefined : { width: gutter.width }}>
          {pageCache !== undefined ? strings.device.keepsEvicted : isPredicting ? null : strings.device.note}
        </p>
      </div>
      {frame.form === 'phone' ? null : (
        <>
          <p className="disk-gutter" style={{ ...gutter, top: frame.files.y + 4 }}>
            <b>{strings.segments.name}</b>
            <span>{strings.segments.of(key)}</span>
          </p>
          <p className="disk-gutter" style={{ ...gutter, top: frame.indexY + 2 }} data-subject={indexSubject}>
            <b>{strings.index.name}</b>
            <span>{strings.index.file}</span>
          </p>
        </>
      )}
      {segments.length > 0 ? null : (
        <p
          className="band-note"
          style={{ left: frame.files.x, width: frame.files.width, top: frame.diskTileY, height: frame.tileHeight }}
        >
          {strings.noFiles(disk.brokerId, key)}
        </p>
      )}
    </>
  );
}
