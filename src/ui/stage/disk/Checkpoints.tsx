import { showFiles } from '../../../app/store/panels.ts';
import type { CheckpointView } from '../../../projection/disk/replica-disk-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { useSubject } from '../shared/use-subject.ts';
import { boxStyle } from '../simple/box-style.ts';
import type { DiskScene } from './disk-scene.ts';

/** The lines that the checkpoint files have for this replica. With less room, each file shows only its last one. */
export function Checkpoints({ scene }: { readonly scene: DiskScene }) {
  const { store } = usePage().playground;
  const strings = usePanelStrings().disk.checkpoints;
  const hasFiles = usePlayground(({ uiState }) => !uiState.isBareEmbed);
  const { frame, disk, host } = scene;
  const isCard = frame.form === 'wide';
  return (
    <section
      className={isCard ? 'disk-card checkpoints' : 'checkpoint-row'}
      style={boxStyle(frame.checkpoints)}
      aria-label={strings.title}
    >
      {isCard ? (
        <header>
          <Icon name="database" size={16} />
          <h3>{strings.title}</h3>
          {hasFiles ? (
            <button type="button" className="link" onClick={() => showFiles(store, host)}>
              {strings.allFiles}
              <Icon name="chevronRight" size={9} />
            </button>
          ) : null}
        </header>
      ) : null}
      {disk.checkpoints.map((file) => (
        <Checkpoint
          key={file.kind}
          scene={scene}
          file={file}
          open={hasFiles ? () => showFiles(store, host, { path: file.path }) : null}
        />
      ))}
    </section>
  );
}

interface CheckpointProps {
  readonly scene: DiskScene;
  readonly file: CheckpointView;
  readonly open: (() => void) | null;
}

function Checkpoint({ scene: { frame, disk, partition, host }, file, open }: CheckpointProps) {
  const strings = usePanelStrings().disk.checkpoints;
  const { kind, path, lines, foldedCount, isRewritten } = file;
  const subject = useSubject({ kind: `${kind}Checkpoint`, key: partition.key, host });
  const { restore, recovery } = disk.changes;
  const readOffset =
    { highWatermark: restore?.checkpointed, recoveryPoint: recovery?.recoveryPoint, leaderEpoch: null }[kind] ?? null;
  const state = readOffset !== null ? ' read' : isRewritten ? ' rewritten' : '';
  const name = path.slice(path.lastIndexOf('/') + 1);
  const own = lines.findLast((line) => line.kind !== 'version' && line.kind !== 'count');
  if (frame.form !== 'wide')
    return (
      <button
        type="button"
        className={`btn checkpoint${state}`}
        title={`${name}: ${strings.purposes[kind]}`}
        aria-disabled={open === null}
        data-subject={subject}
        onClick={open ?? undefined}
      >
        <span>{name}</span>
        {readOffset === null ? null : <small>{strings.readShort(readOffset)}</small>}
        <code>{own?.text ?? strings.noLine}</code>
      </button>
    );
  return (
    <div className={`checkpoint${state}`} data-subject={subject}>
      <h4>{name}</h4>
      <p>{readOffset === null ? strings.purposes[kind] : strings.read(readOffset)}</p>
      <dl>
        {lines.map((line, i) => (
          <div key={i} className={line.kind}>
            <dt>{line.text}</dt>
            <dd>{line.kind === 'count' ? strings.count(foldedCount) : strings.meaning(line, kind)}</dd>
          </div>
        ))}
        {own === undefined ? (
          <div>
            <dt className="sr-only">{name}</dt>
            <dd>{strings.noLine}</dd>
          </div>
        ) : null}
      </dl>
    </div>
  );
}
