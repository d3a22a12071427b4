import { useEffect, useRef } from 'react';
import { usePage, useStrings } from '../context/playground-context.tsx';
import { download } from '../../downloads/download.ts';

/** Opens files that are dropped anywhere on the page. */
export function useDropFiles(): void {
  const { playground } = usePage();
  const strings = useStrings();
  const open = async (files: readonly File[]): Promise<void> =>
    (await download(() => import('../panels/files/open-dropped-file.ts'))).openDroppedFiles(files, playground, strings);
  const latest = useRef(open);
  useEffect(() => {
    latest.current = open;
  });
  useEffect(() => {
    const onOver = (event: DragEvent): void => {
      if (event.dataTransfer?.types.includes('Files') === true) event.preventDefault();
    };
    const onDrop = (event: DragEvent): void => {
      const files = [...(event.dataTransfer?.files ?? [])];
      if (files.length === 0) return;
      event.preventDefault();
      void latest.current(files);
    };
    window.addEventListener('dragover', onOver);
    window.addEventListener('drop', onDrop);
    return () => {
      window.removeEventListener('dragover', onOver);
      window.removeEventListener('drop', onDrop);
    };
  }, []);
}
