import type { FormEvent, ReactNode } from 'react';
import { setUiState } from '../../app/store/playground-store.ts';
import type { DialogName } from '../../app/store/menus-and-dialogs.ts';
import { usePage, useStrings } from '../context/playground-context.tsx';
import { Icon } from './Icon.tsx';
import { useOpenDialog, dismissHandlers } from './open-dialog.ts';
import { HelpLink, type HelpPage } from './HelpLink.tsx';

interface ModalProps {
  readonly title: string;
  /** The page of the manual that explains the dialog. */
  readonly help: HelpPage;
  readonly children: ReactNode;
  /** The submit button's label. Without it there is no submit button. */
  readonly submit?: string;
  /** The close button's label. It defaults to "Cancel" unless there is nothing to cancel. */
  readonly dismiss?: string;
  readonly disabled?: boolean;
  readonly onSubmit?: () => void;
  /** The dialog to show when this one is closed. */
  readonly returnsTo?: DialogName | null;
  /** A remark beside the buttons. */
  readonly footnote?: string;
  /** A second column beside the form. */
  readonly aside?: ReactNode;
  /** A button that takes the place of Cancel. */
  readonly alternative?: ReactNode;
}

/** A native modal dialog, which traps focus and closes on Escape. */
export function Modal({
  title,
  help,
  children,
  submit,
  dismiss,
  disabled = false,
  onSubmit,
  returnsTo = null,
  footnote,
  aside,
  alternative,
}: ModalProps) {
  const { playground } = usePage();
  const strings = useStrings();
  const dialog = useOpenDialog();
  const close = (): void => setUiState(playground.store, { dialog: returnsTo });
  const onFormSubmit = (event: FormEvent): void => {
    event.preventDefault();
    onSubmit?.();
  };
  return (
    <dialog
      ref={dialog}
      className={aside === undefined ? 'modal' : 'modal with-aside'}
      aria-label={title}
      {...dismissHandlers(close)}
    >
      <form onSubmit={onFormSubmit}>
        <header>
          <h2>{title}</h2>
          <HelpLink page={help} />
          <button type="button" className="btn icon ghost" onClick={close} aria-label={strings.dialog.close}>
            <Icon name="cross" size={15} />
          </button>
        </header>
        <div className="modal-body">{children}</div>
        {submit === undefined ? null : (
          <footer>
            {footnote === undefined ? null : <small>{footnote}</small>}
            {alternative ?? (
              <button type="button" className="btn" onClick={close}>
                {dismiss ?? strings.dialog.cancel}
              </button>
            )}
            <button type="submit" className="btn pri" disabled={disabled}>
              {submit}
            </button>
          </footer>
        )}
      </form>
      {aside === undefined ? null : <div className="modal-aside">{aside}</div>}
    </dialog>
  );
}

interface FieldProps {
  readonly label: string;
  readonly hint?: string;
  readonly children: ReactNode;
}

export function Field({ label, hint, children }: FieldProps) {
  return (
    <label className="field">
      <span>{label}</span>
      {children}
      {hint === undefined ? null : <small>{hint}</small>}
    </label>
  );
}
