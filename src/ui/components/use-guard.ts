import type { DOMAttributes, SyntheticEvent } from 'react';
import type { ControlAction } from '../../app/store/playground-store.ts';
import type { DialogName } from '../../app/store/menus-and-dialogs.ts';
import { usePlayground } from '../context/playground-context.tsx';
import { showNotice } from './notices.ts';

interface GuardProps extends Pick<DOMAttributes<Element>, 'onClickCapture' | 'onMouseDownCapture' | 'onChangeCapture'> {
  readonly title?: string;
  readonly 'aria-disabled'?: true;
  readonly 'data-forbidden'?: true;
}

const stop = (event: SyntheticEvent): void => {
  event.preventDefault();
  event.stopPropagation();
};

/**
 * Returns a function that gives the props for a control, or a group of controls. If the open lesson forbids its action,
 * they disable it and say why. Unlike with `disabled`, the reason can be reached by keyboard and by touch.
 */
export function useGuard(): (action: ControlAction | undefined) => GuardProps {
  const whyForbidden = usePlayground(({ uiState }) => uiState.whyForbidden);
  const language = usePlayground(({ preferences }) => preferences.language);
  return (action) => {
    const reason = action === undefined ? undefined : whyForbidden?.(action)?.[language];
    if (reason === undefined) return {};
    return {
      title: reason,
      'aria-disabled': true,
      'data-forbidden': true,
      onMouseDownCapture: stop,
      onChangeCapture: stop,
      onClickCapture: (event) => {
        stop(event);
        showNotice({ kind: 'hint', text: reason });
      },
    };
  };
}

/** Returns the action of a button that adds something to the cluster. */
export function actionOfDialog(dialog: DialogName | 'addBroker'): ControlAction | undefined {
  if (dialog === 'addProducer' || dialog === 'addConsumer') return 'clients';
  return dialog === 'createTopic' || dialog === 'addBroker' ? 'admin' : undefined;
}
