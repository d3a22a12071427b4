import { useRef } from 'react';
import { Icon } from './Icon.tsx';

interface FileButtonProps {
  readonly text: string;
  readonly icon?: Parameters<typeof Icon>[0]['name'];
  /** The input's `accept` attribute. */
  readonly accept?: string;
  readonly multiple?: boolean;
  readonly onFile: (file: File, ...more: File[]) => void;
}

/** A button that opens a file chooser. The same file can be chosen repeatedly. */
export function FileButton({ text, icon, accept, multiple, onFile }: FileButtonProps) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <button type="button" className="btn" data-control={text} onClick={() => input.current?.click()}>
        {icon === undefined ? null : <Icon name={icon} size={14} />}
        {text}
      </button>
      <input
        ref={input}
        type="file"
        accept={accept}
        multiple={multiple}
        hidden
        onChange={(event) => {
          const [file, ...more] = event.currentTarget.files ?? [];
          if (file !== undefined) onFile(file, ...more);
          event.currentTarget.value = '';
        }}
      />
    </>
  );
}
