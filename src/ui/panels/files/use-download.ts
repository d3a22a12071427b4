import { fileDownload, folderDownload, type Download } from '../../../app/files/download.ts';
import type { Playground } from '../../../app/playground.ts';
import { usePage, useStrings } from '../../context/playground-context.tsx';
import { showNotice } from '../../components/notices.ts';
import type { Dictionary } from '../../i18n/en.ts';
import { saveFile } from '../../interactions/save-file.ts';

interface Downloads {
  readonly file: (host: string, path: string) => void;
  readonly folder: (host: string, folder: string) => void;
}

export function useDownload(): Downloads {
  return downloads(usePage().playground, useStrings());
}

/** Returns functions that download a machine's files. */
export function downloads(playground: Playground, strings: Dictionary): Downloads {
  const save = async (reading: Promise<Download | null>, what: string): Promise<void> => {
    const download = await reading;
    if (download === null) {
      showNotice({ kind: 'refused', text: strings.files.gone(what) });
      return;
    }
    saveFile(download.name, new Blob([Uint8Array.from(download.bytes)]));
  };
  return {
    file: (host, path) => void save(fileDownload(playground.session, host, path), path),
    folder: (host, folder) => void save(folderDownload(playground.session, host, folder), folder),
  };
}
