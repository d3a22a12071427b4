export const MAX_NAME_CHARS = 60;

export interface NameFieldProps {
  readonly label: string;
  readonly draft: string;
  readonly setDraft: (draft: string) => void;
  readonly done: () => void;
}

export function NameField({ label, draft, setDraft, done }: NameFieldProps) {
  return (
    <input
      autoFocus
      aria-label={label}
      value={draft}
      maxLength={MAX_NAME_CHARS}
      onChange={(event) => setDraft(event.currentTarget.value)}
      onBlur={done}
      onKeyDown={(event) => {
        if (event.key !== 'Enter') return;
        event.preventDefault();
        done();
      }}
    />
  );
}
