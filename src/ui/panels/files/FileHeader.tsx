import type { FileStatus } from '../../../engine/machine/disk-view.ts';
import type { FilesUiState } from '../../../app/store/playground-store.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import { useSend } from '../../menus/use-send.ts';
import { hintOf } from './FileTree.tsx';
import { PAGE_BYTES } from './pages.ts';
import { PageStrip } from './PageStrip.tsx';
import { useDownload } from './use-download.ts';
import { useGuard } from '../../components/use-guard.ts';

/** Shows a file's name, purpose, page state and unflushed bytes. */
export function FileHeader(props: {
  readonly look: FilesUiState;
  readonly status: FileStatus | null;
  readonly name: string;
  readonly totalBytes: number;
  readonly picked: number | null;
}) {
  const guard = useGuard();
  const { look, status, name, totalBytes, picked } = props;
  const strings = useStrings();
  const download = useDownload();
  const send = useSend();
  const nowUs = usePlayground((state) => Math.floor(state.view.nowUs / 100_000) * 100_000);
  const expireMs = usePlayground((state) => state.files?.dirtyExpireMs ?? 0);
  const unwritten = status === null ? 0 : status.dataEnd - status.onDeviceUpTo;
  const page = picked === null ? null : Math.floor(picked / PAGE_BYTES);
  const dirtySinceUs = status?.dirtySinceUs ?? null;
  const risk =
    unwritten <= 0
      ? strings.files.allOnDevice
      : strings.files.atRisk(
          byteSize(unwritten),
          dirtySinceUs === null ? null : (Math.max(0, nowUs - dirtySinceUs) / 1_000_000).toFixed(1),
        );
  return (
    <header className="file-head">
      <div className="file-title">
        <h3 className="mono">{name}</h3>
        <span className="dim">{byteSize(totalBytes)}</span>
        <span className="spacer" />
        {status !== null && page !== null && picked !== null ? (
          <button
            type="button"
            className="btn slim"
            title={strings.files.rotHint}
            {...guard('disk')}
            onClick={() =>
              send([{ type: 'corruptPage', machine: look.host, path: status.path, page, byte: picked % PAGE_BYTES }])
            }
          >
            <Icon name="warning" size={12} />
            {strings.files.rot(picked)}
          </button>
        ) : null}
        {status === null ? null : (
          <button type="button" className="btn slim" onClick={() => download.file(look.host, status.path)}>
            <Icon name="disk" size={12} />
            {strings.files.download}
          </button>
        )}
      </div>
      <p className="file-hint">{hintOf(strings, name)}</p>
      {status === null ? null : (
        <div className="file-pages">
          <PageStrip file={status} />
          <p key={`${Math.ceil(status.dataEnd / PAGE_BYTES)} ${risk.replaceAll(/\d/g, '0')}`}>
            {risk}
            {status.flushing ? (
              <b> {strings.files.flushing}</b>
            ) : unwritten > 0 ? (
              ` ${strings.files.writeBack(expireMs / 1000)}`
            ) : null}
          </p>
        </div>
      )}
    </header>
  );
}
