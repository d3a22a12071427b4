import type { FileStatus } from '../../../engine/machine/disk-view.ts';
import { useStrings } from '../../context/playground-context.tsx';
import { pageTiles } from './pages.ts';

const MAX_TILES = 64;

/** Draws a tile per 4 KiB page: solid if clean, hatched if dirty, and outlined if it is not cached. */
export function PageStrip({ file }: { readonly file: FileStatus }) {
  const strings = useStrings();
  const { tiles, hidden } = pageTiles(file, MAX_TILES);
  if (tiles.length === 0) return null;
  const dirty = tiles.filter((tile) => tile.state === 'dirty').length;
  return (
    <span
      className={file.flushing ? 'page-strip flushing' : 'page-strip'}
      role="img"
      aria-label={strings.files.pagesAria(tiles.length + hidden, dirty)}
    >
      {hidden > 0 ? <small>+{hidden}</small> : null}
      {tiles.map(({ page, state }) => (
        <i key={page} className={`page-${state}`} title={strings.files.pageStates[state](page)} />
      ))}
    </span>
  );
}
