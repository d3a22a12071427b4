import { usePage, useStrings } from '../../context/playground-context.tsx';
import { FileButton } from '../../components/FileButton.tsx';
import { openDroppedFile } from './open-dropped-file.ts';

export function OpenFileButton() {
  const { playground } = usePage();
  const strings = useStrings();
  return (
    <FileButton
      icon="search"
      text={strings.files.openFile}
      onFile={(file) => void openDroppedFile(file, playground, strings)}
    />
  );
}
